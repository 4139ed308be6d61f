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

export function createStore(env: AnyEnv, servers: readonly NodeId[]): Store {
  const propose = createPaxos<Batch>(env, servers);
  const log: Batch[] = [];
  const values = new Map<Key, Text>();
  const applied = new Set<string>();
  /** The calls to propose, including those of other servers. */
  const pending = new Map<string, Call>();
  const waiters = new Map<string, (previous: Value) => void>();
  /** How many decisions each of the other servers is known to have. */
  const ends = new Map<NodeId, number>();
  let callCount = 0;
  let isProposing = false;
  const restarts: number = (env.disk.load('restarts') ?? 0) + 1;
  env.disk.save({ restarts });
  while (env.disk.load(`chosen ${log.length}`)) append(env.disk.load(`chosen ${log.length}`));

  function append(batch: Batch): void {
    log.push(batch);
    for (const { id, command } of batch) {
      pending.delete(id);
      if (applied.has(id)) continue;
      applied.add(id);
      const previous = values.get(command.key) ?? null;
      if (command.op === 'put' || (command.op === 'cas' && command.expected === previous))
        values.set(command.key, command.value);
      waiters.get(id)?.(previous);
      waiters.delete(id);
    }
  }

  const listDecisions = (first: number): Decisions => ({
    end: log.length,
    batches: log.slice(first),
  });

  function learn({ end, batches }: Decisions): void {
    if (end <= log.length) return;
    const missed = batches.slice(log.length - end);
    env.disk.save(Object.fromEntries(missed.map((one, i) => [`chosen ${log.length + i}`, one])));
    for (const batch of missed) append(batch);
  }

  env.rpc.handle('Exchange', ({ calls, ...decisions }: Decisions & { calls: Batch }) => {
    for (const call of calls) pending.set(call.id, call);
    learn(decisions);
    return listDecisions(decisions.end);
  });

  async function exchange(server: NodeId, calls: Batch): Promise<void> {
    const args = { calls, ...listDecisions(ends.get(server) ?? 0) };
    const reply: Decisions | undefined = await env.rpc.call(server, 'Exchange', args);
    if (reply === undefined) return;
    ends.set(server, reply.end);
    learn(reply);
  }

  async function proposeBatches(): Promise<void> {
    isProposing = true;
    while (waiters.size > 0) {
      const [slot, batch] = [log.length, [...pending.values()]];
      for (const server of servers) if (server !== env.id) void exchange(server, batch);
      learn({ end: slot + 1, batches: [await propose(String(slot), batch)] });
    }
    isProposing = false;
  }

  function execute(command: Command): Promise<Value> {
    const id = `${env.id} ${restarts} ${++callCount}`;
    pending.set(id, { id, command });
    const result = new Promise<Value>((resolve) => void waiters.set(id, resolve));
    if (!isProposing) void proposeBatches();
    return result;
  }

  return {
    claim: { survives: ['loss', 'failover', 'death', 'partition', 'restart', 'clock'] },
    get(key: Key): Promise<Value> {
      return execute({ op: 'get', key });
    },
    async put(key: Key, value: Text): Promise<void> {
      await execute({ op: 'put', key, value });
    },
    cas(key: Key, expected: Value, value: Text): Promise<Value> {
      return execute({ op: 'cas', key, expected, value });
    },
  };
}
