/** A replica: its messages, disk and tokens. */
import type { Env, NodeId } from '#harness';
import { Copy, type Vector, type Write } from './merge.ts';
import type { Replica } from '../../../../../labs/lab6-gossip/types.ts';

type Message =
  | { readonly kind: 'vector'; readonly vector: Vector }
  | { readonly kind: 'writes'; readonly writes: readonly Write[] };
type Cells = Record<`write-${number}`, Write>;

const ANTI_ENTROPY_INTERVAL = 250;
const BATCH_INTERVAL = 150;
const WRITES_PER_MESSAGE = 20;

/** One array of writes per origin. Each write is saved in its own cell. */
class Logs {
  readonly copy = new Copy();
  readonly #env: Env<{}, Cells>;
  readonly #logs: Write[][];
  readonly #heldBack: Write[] = [];
  #cellCount = 0;

  constructor(env: Env<{}, Cells>, replicas: readonly NodeId[]) {
    this.#env = env;
    this.#logs = replicas.map(() => []);
    for (let saved; (saved = env.disk.load(`write-${this.#cellCount}`)); this.#cellCount++)
      this.#apply(saved);
  }

  get vector(): Vector {
    return this.#logs.map((log) => log.length);
  }

  countOf(origin: number): number {
    return this.#logs[origin]?.length ?? 0;
  }

  isBehind(vector: Vector | null): boolean {
    return vector?.some((count, origin) => count > this.countOf(origin)) ?? false;
  }

  findMissing(vector: Vector): Write[] {
    return this.#logs.flatMap((log, origin) => log.slice(vector[origin]));
  }

  /** Returns the writes that were applied: this one, and any that were waiting for it. */
  accept(write: Write): Write[] {
    if (write.sequence <= this.countOf(write.origin)) return [];
    if (this.isBehind(write.before)) {
      this.#heldBack.push(write);
      return [];
    }
    this.#apply(write);
    this.#env.disk.save({ [`write-${this.#cellCount++}`]: write });
    return [write, ...this.#heldBack.splice(0).flatMap((held) => this.accept(held))];
  }

  #apply(write: Write): void {
    this.#logs[write.origin]?.push(write);
    this.copy.make(write);
  }
}

function sendWrites(env: Env<{}, Cells>, to: NodeId, writes: readonly Write[]): void {
  for (let start = 0; start < writes.length; start += WRITES_PER_MESSAGE)
    env.net.send(to, { kind: 'writes', writes: writes.slice(start, start + WRITES_PER_MESSAGE) });
}

export function createReplica(env: Env<{}, Cells>, replicas: readonly NodeId[]): Replica {
  const logs = new Logs(env, replicas);
  const self = replicas.indexOf(env.id);
  const peers = replicas.filter((id) => id !== env.id);
  const [hub = env.id] = replicas;
  const outbox: Write[] = [];

  function accept(write: Write): void {
    const applied = logs.accept(write);
    if (env.id === hub) outbox.push(...applied);
  }

  env.net.receive((received, from) => {
    const message = received as Message;
    if (message.kind === 'vector') sendWrites(env, from, logs.findMissing(message.vector));
    else for (const write of message.writes) accept(write);
  });

  env.spawn('anti-entropy', async () => {
    for (let turn = 0; ; turn++) {
      await env.sleep(ANTI_ENTROPY_INTERVAL);
      env.net.send(peers[turn % peers.length] ?? '', { kind: 'vector', vector: logs.vector });
    }
  });

  env.spawn('batches', async () => {
    for (;;) {
      await env.sleep(BATCH_INTERVAL);
      const batch = outbox.splice(0);
      for (const peer of peers) sendWrites(env, peer, batch);
    }
  });

  return {
    read(query, token) {
      if (logs.isBehind(token as Vector | null)) return 'not-yet';
      return { found: logs.copy.find(query), token: logs.vector };
    },
    write(change, token) {
      if (logs.isBehind(token as Vector | null)) return 'not-yet';
      const write = { origin: self, sequence: logs.countOf(self) + 1, before: logs.vector, change };
      accept(write);
      if (env.id !== hub) sendWrites(env, hub, [write]);
      return { token: logs.vector };
    },
  };
}
