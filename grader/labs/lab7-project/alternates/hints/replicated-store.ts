/** Part C. A store on a log, with one Paxos instance for each slot and no leader. */
import type { NodeId } from '#harness';
import type { AnyEnv, Key, Store, Text, Value } from '../../../../../labs/lab7-project/types.ts';
import { createPaxos } from './paxos.ts';

type Command =
  | { op: 'get'; key: Key }
  | { op: 'put'; key: Key; value: Text }
  | { op: 'cas'; key: Key; expected: Value; value: Text };
type Call = { id: string; command: Command };
type Batch = readonly Call[];
/** The sender knows the decisions for all slots before `end`. `batches` are the last of them. */
type Decisions = { end: number; batches: readonly Batch[] };

class Log {
  /** The calls to propose, including those of other servers. */
  readonly pending = new Map<string, Call>();
  readonly waiters = new Map<string, (previous: Value) => void>();
  readonly #env: AnyEnv;
  readonly #batches: Batch[] = [];
  readonly #values = new Map<Key, Text>();
  readonly #applied = new Set<string>();

  constructor(env: AnyEnv) {
    this.#env = env;
    while (env.disk.load(`chosen ${this.end}`)) this.#append(env.disk.load(`chosen ${this.end}`));
  }

  get end(): number {
    return this.#batches.length;
  }

  listDecisions(first: number): Decisions {
    return { end: this.end, batches: this.#batches.slice(first) };
  }

  learn({ end, batches }: Decisions): void {
    if (end <= this.end) return;
    const missed = batches.slice(this.end - end);
    const cells = missed.map((batch, i) => [`chosen ${this.end + i}`, batch]);
    this.#env.disk.save(Object.fromEntries(cells));
    for (const batch of missed) this.#append(batch);
  }

  #append(batch: Batch): void {
    this.#batches.push(batch);
    for (const { id, command } of batch) {
      this.pending.delete(id);
      if (this.#applied.has(id)) continue;
      this.#applied.add(id);
      const previous = this.#values.get(command.key) ?? null;
      if (command.op === 'put' || (command.op === 'cas' && command.expected === previous))
        this.#values.set(command.key, command.value);
      this.waiters.get(id)?.(previous);
      this.waiters.delete(id);
    }
  }
}

export function createStore(env: AnyEnv, servers: readonly NodeId[]): Store {
  const propose = createPaxos<Batch>(env, servers);
  const log = new Log(env);
  /** How many decisions each of the other servers is known to have. */
  const ends = new Map<NodeId, number>();
  let callCount = 0;
  let isProposing = false;
  const restarts: number = (env.disk.load('restarts') ?? 0) + 1;
  env.disk.save({ restarts });

  env.rpc.handle('Exchange', ({ calls, ...decisions }: Decisions & { calls: Batch }) => {
    for (const call of calls) log.pending.set(call.id, call);
    log.learn(decisions);
    return log.listDecisions(decisions.end);
  });

  async function exchange(server: NodeId, calls: Batch): Promise<void> {
    const args = { calls, ...log.listDecisions(ends.get(server) ?? 0) };
    const reply: Decisions | undefined = await env.rpc.call(server, 'Exchange', args);
    if (reply === undefined) return;
    ends.set(server, reply.end);
    log.learn(reply);
  }

  async function proposeBatches(): Promise<void> {
    isProposing = true;
    while (log.waiters.size > 0) {
      const [slot, batch] = [log.end, [...log.pending.values()]];
      for (const server of servers) if (server !== env.id) void exchange(server, batch);
      log.learn({ end: slot + 1, batches: [await propose(String(slot), batch)] });
    }
    isProposing = false;
  }

  function execute(command: Command): Promise<Value> {
    const id = `${env.id} ${restarts} ${++callCount}`;
    log.pending.set(id, { id, command });
    const result = new Promise<Value>((resolve) => void log.waiters.set(id, resolve));
    if (!isProposing) void proposeBatches();
    return result;
  }

  return {
    claim: { survives: ['loss', 'failover', 'death', 'partition', 'restart', 'clock'] },
    get: (key) => execute({ op: 'get', key }),
    put: async (key, value) => void (await execute({ op: 'put', key, value })),
    cas: (key, expected, value) => execute({ op: 'cas', key, expected, value }),
  };
}
