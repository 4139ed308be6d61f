/** Part C. A store server. Use any design: you may change anything and add files. */
import type { NodeId } from '#harness';
import { Log, type Batch, type Call, type Command, type Decisions } from './log.ts';
import { Paxos } from './paxos.ts';
import type { AnyEnv, Key, Store, Text, Value } from '../../../../../labs/lab7-project/types.ts';

type ExchangeArgs = { calls: Batch; decisions: Decisions };

class Replica {
  private readonly env: AnyEnv;
  private readonly peers: readonly NodeId[];
  private readonly paxos: Paxos<Batch>;
  private readonly log: Log;
  private readonly values = new Map<Key, Text>();
  private readonly appliedIds = new Set<string>();
  /** The calls to propose, by ID, including those of other servers. */
  private readonly pending = new Map<string, Call>();
  /** This server's unanswered calls, by ID. */
  private readonly waiters = new Map<string, (previous: Value) => void>();
  /** How many decisions each peer is known to have. */
  private readonly peerEnds = new Map<NodeId, number>();
  private readonly restarts: number;
  private callCount = 0;
  private isProposing = false;

  constructor(env: AnyEnv, servers: readonly NodeId[]) {
    this.env = env;
    this.peers = servers.filter((server) => server !== env.id);
    this.paxos = new Paxos(env, servers);
    this.log = new Log(env, (call) => this.apply(call));
    this.restarts = env.disk.load('restarts') ?? 0;
    env.disk.save({ restarts: this.restarts + 1 });
    env.rpc.handle('Exchange', (args: ExchangeArgs) => this.onExchange(args));
  }

  /** Puts a command in the log, and returns the value that its key had just before it. */
  execute(command: Command): Promise<Value> {
    const id = `${this.env.id} ${this.restarts} ${++this.callCount}`;
    this.pending.set(id, { id, command });
    return new Promise((resolve) => {
      this.waiters.set(id, resolve);
      this.env.spawn('propose', () => this.proposeBatches());
    });
  }

  private async proposeBatches(): Promise<void> {
    if (this.isProposing) return;
    this.isProposing = true;
    while (this.waiters.size > 0) {
      const slot = this.log.end;
      const batch = [...this.pending.values()];
      for (const peer of this.peers) this.env.spawn('exchange', () => this.exchange(peer, batch));
      const decided = await this.paxos.propose(String(slot), batch);
      this.log.learn({ end: slot + 1, batches: [decided] });
    }
    this.isProposing = false;
  }

  private apply({ id, command }: Call): void {
    this.pending.delete(id);
    if (this.appliedIds.has(id)) return;
    this.appliedIds.add(id);
    const previous = this.values.get(command.key) ?? null;
    if (command.op === 'put' || (command.op === 'cas' && command.expected === previous))
      this.values.set(command.key, command.value);
    this.waiters.get(id)?.(previous);
    this.waiters.delete(id);
  }

  /** Tells a peer about the pending calls, and brings whichever log is shorter up to date. */
  private async exchange(peer: NodeId, calls: Batch): Promise<void> {
    const args = { calls, decisions: this.log.listDecisions(this.peerEnds.get(peer) ?? 0) };
    const reply: Decisions | undefined = await this.env.rpc.call(peer, 'Exchange', args);
    if (reply === undefined) return;
    this.peerEnds.set(peer, reply.end);
    this.log.learn(reply);
  }

  private onExchange({ calls, decisions }: ExchangeArgs): Decisions {
    for (const call of calls) this.pending.set(call.id, call);
    this.log.learn(decisions);
    return this.log.listDecisions(decisions.end);
  }
}

export function createStore(env: AnyEnv, servers: readonly NodeId[]): Store {
  const replica = new Replica(env, servers);
  return {
    claim: { survives: ['loss', 'failover', 'death', 'partition', 'restart', 'clock'] },
    async get(key) {
      return replica.execute({ op: 'get', key });
    },
    async put(key, value) {
      await replica.execute({ op: 'put', key, value });
    },
    async cas(key, expected, value) {
      return replica.execute({ op: 'cas', key, expected, value });
    },
  };
}
