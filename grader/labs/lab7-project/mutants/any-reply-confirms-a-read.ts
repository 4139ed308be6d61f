import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { AnyEnv, Key, Value } from '../../../../labs/lab7-project/types.ts';
import { findOwner } from '../../../../solutions/lab7-project/ballots.ts';
import { LogAcceptor } from '../../../../solutions/lab7-project/log-acceptor.ts';
import { MultiPaxos } from '../../../../solutions/lab7-project/replicated-store.ts';
import { StateMachine } from '../../../../solutions/lab7-project/state-machine.ts';
import { startWith } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader takes any confirmation that arrives during a read as a reply to that read.',
  killers: ['7c-two-sides'],
  rule: 'linearizable',
});

/** Longer than a round trip on the slowest network. */
const CONFIRMATION_TIME = 110;

/** Answers a get from the leader's own state, once a majority has confirmed that it leads. */
class Mutant extends MultiPaxos {
  readonly #env: AnyEnv;
  readonly #servers: readonly NodeId[];
  /** For each open read, the servers that have confirmed it. */
  readonly #reads = new Set<Set<NodeId>>();

  constructor(env: AnyEnv, servers: readonly NodeId[]) {
    const acceptor = new LogAcceptor(env.disk);
    super(env, servers, new StateMachine(), acceptor);
    this.#env = env;
    this.#servers = servers;
    env.net.receive((message, from) => {
      if (message === 'yes') for (const voters of this.#reads) voters.add(from);
      else if (findOwner(acceptor.promised, servers) === from) env.net.send(from, 'yes');
    });
  }

  override async get(key: Key): Promise<Value> {
    const leadership = this.findLeadership();
    if (leadership?.nextSlot !== this.machine.applied) return super.get(key);
    const voters = new Set([this.#env.id]);
    const isConfirmed = (): boolean => voters.size > this.#servers.length / 2;
    this.#reads.add(voters);
    for (const id of this.#servers) if (!voters.has(id)) this.#env.net.send(id, 'do I lead?');
    for (let ms = 0; ms < CONFIRMATION_TIME && !isConfirmed(); ms += 5) await this.#env.sleep(5);
    this.#reads.delete(voters);
    return isConfirmed() ? this.machine.read(key) : super.get(key);
  }
}

export const start = startWith('store', (env, servers) => new Mutant(env, servers));
