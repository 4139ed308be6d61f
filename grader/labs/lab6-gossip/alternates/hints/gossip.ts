/** Parts A, C, D and E. Implements a replica. You may change anything here and add files. */
import type { Env, Millis, NodeId } from '#harness';
import { Copy, type Vector, type Write } from './merge.ts';
import type { Change, Replica, Token } from '../../../../../labs/lab6-gossip/types.ts';

/** The cells (keys on `env.disk`) that survive a crash. Each holds one write. */
type Cells = Record<`write-${number}`, Write>;

type GossipEnv = Env<{}, Cells>;

type Message =
  /** Asks for the writes that `vector` doesn't cover. */
  | { readonly kind: 'vector'; readonly vector: Vector }
  | { readonly kind: 'writes'; readonly writes: readonly Write[] };

const ANTI_ENTROPY_INTERVAL: Millis = 250;
const BATCH_INTERVAL: Millis = 150;
/** This many writes fit in a datagram, even with the longest keys and values. */
const WRITES_PER_MESSAGE = 20;

/** The writes that this replica has. Each is applied to the copy exactly once. */
class Log {
  private readonly env: GossipEnv;
  private readonly copy: Copy;
  /** One array of writes per origin, in sequence and without gaps. */
  private readonly byOrigin: Write[][];
  /** Writes that arrived early, by ID. No read has shown them, so they needn't be saved. */
  private readonly buffered = new Map<string, Write>();
  private cellCount = 0;

  constructor(env: GossipEnv, replicas: readonly NodeId[], copy: Copy) {
    this.env = env;
    this.copy = copy;
    this.byOrigin = replicas.map(() => []);
    this.restore();
  }

  /** Replays the saved writes in their original order. */
  private restore(): void {
    for (;;) {
      const saved = this.env.disk.load(`write-${this.cellCount}`);
      if (saved === undefined) return;
      this.apply(saved);
      this.cellCount++;
    }
  }

  get vector(): Vector {
    return this.byOrigin.map((writes) => writes.length);
  }

  /** Whether `vector` covers a write that this replica doesn't have. */
  isBehind(vector: Vector): boolean {
    return vector.some((count, origin) => count > this.countOf(origin));
  }

  /** Returns the writes that a replica with this vector is missing. */
  findMissing(vector: Vector): Write[] {
    return this.byOrigin.flatMap((writes, origin) => writes.slice(vector[origin]));
  }

  createWrite(origin: number, change: Change): Write {
    return { origin, sequence: this.countOf(origin) + 1, before: this.vector, change };
  }

  /** Takes a write from a client or a peer. Returns the writes that were applied as a result. */
  accept(write: Write): Write[] {
    if (write.sequence <= this.countOf(write.origin)) return []; // A duplicate.
    this.buffered.set(`${write.origin}.${write.sequence}`, write);
    const applied: Write[] = [];
    // Each write that is applied may unblock others.
    for (let ready = this.takeReady(); ready; ready = this.takeReady()) {
      this.save(ready);
      this.apply(ready);
      applied.push(ready);
    }
    return applied;
  }

  /** Removes and returns a buffered write for which this replica has all that its origin had. */
  private takeReady(): Write | undefined {
    for (const [id, write] of this.buffered) {
      if (this.isBehind(write.before)) continue;
      this.buffered.delete(id);
      return write;
    }
    return undefined;
  }

  private save(write: Write): void {
    this.env.disk.save({ [`write-${this.cellCount}`]: write });
    this.cellCount++;
  }

  private apply(write: Write): void {
    this.byOrigin[write.origin]?.push(write);
    this.copy.make(write);
  }

  private countOf(origin: number): number {
    return this.byOrigin[origin]?.length ?? 0;
  }
}

function sendWrites(env: GossipEnv, to: NodeId, writes: readonly Write[]): void {
  for (let start = 0; start < writes.length; start += WRITES_PER_MESSAGE)
    env.net.send(to, { kind: 'writes', writes: writes.slice(start, start + WRITES_PER_MESSAGE) });
}

/** Asks each peer in turn for the writes that this replica is missing, forever. */
async function runAntiEntropy(env: GossipEnv, peers: readonly NodeId[], log: Log): Promise<void> {
  for (;;) {
    for (const peer of peers) {
      await env.sleep(ANTI_ENTROPY_INTERVAL);
      env.net.send(peer, { kind: 'vector', vector: log.vector });
    }
  }
}

/** Empties the outbox at regular intervals, and sends its writes to each of the `targets`. */
async function runBatches(
  env: GossipEnv,
  targets: readonly NodeId[],
  outbox: Write[],
): Promise<void> {
  for (;;) {
    await env.sleep(BATCH_INTERVAL);
    const batch = outbox.splice(0);
    for (const target of targets) sendWrites(env, target, batch);
  }
}

export function createReplica(env: GossipEnv, replicas: readonly NodeId[]): Replica {
  const copy = new Copy();
  const log = new Log(env, replicas, copy);
  const peers = replicas.filter((id) => id !== env.id);
  // A new write goes from its origin to the hub, and from there to all other replicas.
  const [hub = env.id] = replicas;
  const isHub = env.id === hub;
  const outbox: Write[] = [];

  function tellOthers(write: Write): void {
    if (isHub) outbox.push(write);
    else sendWrites(env, hub, [write]);
  }

  function receiveWrite(write: Write): void {
    const applied = log.accept(write);
    if (isHub) outbox.push(...applied);
  }

  /** A token is the vector of the replica that last answered the session. */
  function canServe(token: Token): boolean {
    return token === null || !log.isBehind(token as Vector);
  }

  env.net.receive((received, from) => {
    const message = received as Message;
    if (message.kind === 'vector') sendWrites(env, from, log.findMissing(message.vector));
    else for (const write of message.writes) receiveWrite(write);
  });
  env.spawn('anti-entropy', () => runAntiEntropy(env, peers, log));
  if (isHub) env.spawn('batches', () => runBatches(env, peers, outbox));

  return {
    read(query, token) {
      if (!canServe(token)) return 'not-yet';
      return { found: copy.find(query), token: log.vector };
    },
    write(change, token) {
      if (!canServe(token)) return 'not-yet';
      const write = log.createWrite(replicas.indexOf(env.id), change);
      log.accept(write);
      tellOthers(write);
      return { token: log.vector };
    },
  };
}
