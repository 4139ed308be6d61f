import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { AnyEnv, Key, Text } from '../../../../labs/lab7-project/types.ts';
import { Paxos, type Proposal } from '../../../../solutions/lab7-project/consensus.ts';
import { startWith } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A learner counts the acceptors of a value without comparing their ballots.',
  killers: ['7b-half-done'],
  rule: 'agreement',
});

type Accepted = { readonly kind: 'Accepted'; readonly key: Key; readonly value: Text };

const isAccepted = (message: unknown): message is Accepted =>
  (message as Accepted).kind === 'Accepted';

/** Hides the acceptors' announcements from the solution, which takes any datagram as a decision. */
function hideAcceptances(env: AnyEnv): AnyEnv {
  const receive: AnyEnv['net']['receive'] = (receiver) =>
    env.net.receive((message, from) => isAccepted(message) || receiver(message, from));
  return { ...env, net: { ...env.net, receive } };
}

class Mutant extends Paxos {
  /** The servers that have accepted each pair of key and value. */
  readonly #acceptors = new Map<string, Set<NodeId>>();

  constructor(env: AnyEnv, servers: readonly NodeId[]) {
    super(hideAcceptances(env), servers);
    env.net.receive((message, from) => isAccepted(message) && this.#learn(message, from));
  }

  protected override accept(key: Key, proposal: Proposal): true {
    super.accept(key, proposal);
    const message: Accepted = { kind: 'Accepted', key, value: proposal.value };
    this.#learn(message, this.env.id);
    for (const server of this.servers)
      if (server !== this.env.id) this.env.net.send(server, message);
    return true;
  }

  #learn({ key, value }: Accepted, from: NodeId): void {
    const pair = JSON.stringify([key, value]);
    const acceptors = (this.#acceptors.get(pair) ?? new Set<NodeId>()).add(from);
    this.#acceptors.set(pair, acceptors);
    const isMajority = 2 * acceptors.size > this.servers.length;
    if (isMajority && !this.decided.has(key)) this.decided.set(key, value);
  }
}

export const start = startWith('consensus', (env, servers) => new Mutant(env, servers));
