/** Helpers that start the solution with some of its classes replaced by a mutant's. */
import type { NodeId } from '#harness';
import type { AnyEnv, Start, Workload } from '../../../../../labs/lab7-project/types.ts';
import { Paxos } from '../../../../../solutions/lab7-project/consensus.ts';
import { start as startSolution } from '../../../../../solutions/lab7-project/index.ts';
import type { Quorum } from '../../../../../solutions/lab7-project/quorum.ts';
import { QuorumRegister } from '../../../../../solutions/lab7-project/register.ts';

export const startWith =
  (
    changed: Workload,
    create: (env: AnyEnv, servers: readonly NodeId[]) => ReturnType<Start>,
  ): Start =>
  (env, config) =>
    config.workload === changed ? create(env, config.servers) : startSolution(env, config);

export const startWithRegister = (Mutant = QuorumRegister, MutantQuorum?: typeof Quorum): Start =>
  startWith('register', (env, servers) => new Mutant(env, servers, MutantQuorum));

export const startWithPaxos = (Mutant = Paxos, MutantQuorum?: typeof Quorum): Start =>
  startWith('consensus', (env, servers) => new Mutant(env, servers, MutantQuorum));
