/**
 * Spends most of the 30 seconds on a single hop. It passes writes on promptly, but shows another
 * replica's write only after a long delay.
 */
import type { Env, Millis, NodeId } from '#harness';
import type {
  Change,
  Query,
  ReadAnswer,
  Replica,
  Start,
  Token,
  WriteAnswer,
} from '../../../../../labs/lab6-gossip/types.ts';
import { Copy, type Vector, type Write } from '../../../../../solutions/lab6-gossip/merge.ts';

type ReplicaEnv = Env<{}, Record<`write-${number}`, Write>>;
type Message = { readonly vector: Vector } | { readonly writes: readonly Write[] };

/** Four hops take at most 1.2 s each, so a write is shown within 30 s. */
const DELAY: Millis = 24_000;
const GOSSIP_INTERVAL: Millis = 250;

const covers = (vector: Vector, other: Vector): boolean =>
  other.every((count, origin) => count <= (vector[origin] ?? 0));

class LateReplica implements Replica {
  readonly #env: ReplicaEnv;
  readonly #me: number;
  readonly #copy = new Copy();
  /** The writes that have arrived, in causal order. */
  readonly #arrived: Write[] = [];
  /** Those that have yet to be shown. */
  readonly #held: { readonly write: Write; readonly until: Millis }[] = [];
  #received: Vector;
  #shown: Vector;
  #cellCount = 0;

  constructor(env: ReplicaEnv, replicas: readonly NodeId[]) {
    this.#env = env;
    this.#me = replicas.indexOf(env.id);
    this.#received = replicas.map(() => 0);
    this.#shown = this.#received;
    this.#restore();

    const peers = replicas.filter((id) => id !== env.id);
    env.net.receive((message, from) => this.#receive(message as Message, from));
    env.spawn('gossip', () => this.#gossip(peers));
  }

  read(query: Query, token: Token): ReadAnswer {
    return this.#canServe(token)
      ? { found: this.#copy.find(query), token: this.#shown }
      : 'not-yet';
  }

  write(change: Change, token: Token): WriteAnswer {
    if (!this.#canServe(token)) return 'not-yet';
    const number = (this.#shown[this.#me] ?? 0) + 1;
    const ends = this.#copy.findSuperseded(change);
    const write = { origin: this.#me, number, change, ends, after: this.#shown };
    this.#record(write);
    this.#show(write);
    return { token: this.#shown };
  }

  #canServe(token: Token): boolean {
    return token === null || covers(this.#shown, token as Vector);
  }

  #restore(): void {
    for (;;) {
      const saved = this.#env.disk.load(`write-${this.#cellCount}`);
      if (saved === undefined) return;
      this.#record(saved);
      this.#apply(saved);
    }
  }

  #record(write: Write): void {
    this.#arrived.push(write);
    this.#received = this.#received.with(write.origin, write.number);
  }

  #show(write: Write): void {
    this.#env.disk.save({ [`write-${this.#cellCount}`]: write });
    this.#apply(write);
  }

  #apply(write: Write): void {
    this.#copy.apply(write);
    this.#shown = this.#shown.with(write.origin, write.number);
    this.#cellCount++;
  }

  #receive(message: Message, from: NodeId): void {
    if ('vector' in message) {
      const writes = this.#arrived.filter(
        ({ origin, number }) => number > (message.vector[origin] ?? 0),
      );
      if (writes.length > 0) this.#env.net.send(from, { writes });
      return;
    }

    for (const write of message.writes) {
      const isNew = write.number > (this.#received[write.origin] ?? 0);
      if (!isNew || !covers(this.#received, write.after)) continue;
      this.#record(write);
      this.#held.push({ write, until: this.#env.now() + DELAY });
    }
  }

  async #gossip(peers: readonly NodeId[]): Promise<void> {
    for (;;) {
      for (const peer of peers) {
        await this.#env.sleep(GOSSIP_INTERVAL);
        this.#env.net.send(peer, { vector: this.#received });
        const dueCount = this.#held.filter(({ until }) => until <= this.#env.now()).length;
        for (const { write } of this.#held.splice(0, dueCount)) this.#show(write);
      }
    }
  }
}

export const start: Start = (env, { replicas }) => new LateReplica(env, replicas);
