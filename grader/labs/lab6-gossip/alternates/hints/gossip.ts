/** A replica: its messages, disk and tokens. */
import type { Env, NodeId } from '#harness';
import { Copy, type Vector, type Write } from './merge.ts';
import type { Replica, Token } from '../../../../../labs/lab6-gossip/types.ts';

type Message =
  | { readonly kind: 'vector'; readonly vector: Vector }
  | { readonly kind: 'writes'; readonly writes: readonly Write[] };
type Cells = Record<`write-${number}`, Write>;

const ANTI_ENTROPY_INTERVAL = 250;
const BATCH_INTERVAL = 150;
const WRITES_PER_MESSAGE = 20;

export function createReplica(env: Env<{}, Cells>, replicas: readonly NodeId[]): Replica {
  const copy = new Copy();
  const self = replicas.indexOf(env.id);
  const peers = replicas.filter((id) => id !== env.id);
  const hub = replicas[0]!;
  const outbox = new Map<NodeId, Write[]>();
  const logs: Write[][] = replicas.map(() => []);
  const heldBack: Write[] = [];
  let cellCount = 0;
  for (let saved; (saved = env.disk.load(`write-${cellCount}`)); cellCount++) apply(saved);

  function apply(write: Write): void {
    logs[write.origin]!.push(write);
    copy.make(write);
  }

  function currentVector(): Vector {
    return logs.map((log) => log.length);
  }

  function isBehind(vector: Vector): boolean {
    return vector.some((count, origin) => count > logs[origin]!.length);
  }

  function mustRefuse(token: Token): boolean {
    return token !== null && isBehind(token as Vector);
  }

  function send(to: NodeId, message: Message): void {
    env.net.send(to, message);
  }

  function accept(write: Write): void {
    if (write.sequence <= logs[write.origin]!.length) return;
    if (isBehind(write.before)) {
      heldBack.push(write);
      return;
    }
    apply(write);
    env.disk.save({ [`write-${cellCount++}`]: write });
    if (env.id === hub) for (const peer of peers) enqueue(peer, write);
    for (const held of heldBack.splice(0)) accept(held);
  }

  function enqueue(to: NodeId, write: Write): void {
    if (!outbox.has(to)) outbox.set(to, []);
    outbox.get(to)!.push(write);
  }

  function sendMissing(to: NodeId, vector: Vector): void {
    const writes = logs.flatMap((log, origin) => log.slice(vector[origin]));
    sendWrites(to, writes);
  }

  function sendWrites(to: NodeId, writes: readonly Write[]): void {
    for (let start = 0; start < writes.length; start += WRITES_PER_MESSAGE) {
      send(to, { kind: 'writes', writes: writes.slice(start, start + WRITES_PER_MESSAGE) });
    }
  }

  env.net.receive((received, from) => {
    const message = received as Message;
    if (message.kind === 'vector') sendMissing(from, message.vector);
    else for (const write of message.writes) accept(write);
  });

  env.spawn('anti-entropy', async () => {
    for (let turn = 0; ; turn++) {
      await env.sleep(ANTI_ENTROPY_INTERVAL);
      send(peers[turn % peers.length]!, { kind: 'vector', vector: currentVector() });
    }
  });

  env.spawn('batches', async () => {
    for (;;) {
      await env.sleep(BATCH_INTERVAL);
      for (const [to, writes] of outbox) sendWrites(to, writes);
      outbox.clear();
    }
  });

  return {
    read(query, token) {
      if (mustRefuse(token)) return 'not-yet';
      return { found: copy.find(query), token: currentVector() };
    },
    write(change, token) {
      if (mustRefuse(token)) return 'not-yet';
      const before = currentVector();
      const write: Write = { origin: self, sequence: before[self]! + 1, before, change };
      accept(write);
      if (env.id !== hub) send(hub, { kind: 'writes', writes: [write] });
      return { token: currentVector() };
    },
  };
}
