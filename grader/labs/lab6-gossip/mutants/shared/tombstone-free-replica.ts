import type { Env, NodeId } from '#harness';
import type { Change, Query, Start, Token } from '../../../../../labs/lab6-gossip/types.ts';

type Vector = readonly number[];
/** An increment, or an add or put that hasn't been superseded. */
export type Entry = { readonly origin: number; readonly number: number; readonly change: Change };
export type State = { readonly vector: Vector; readonly entries: readonly Entry[] };
type StateEnv = Env<{ Pull(vector: Vector): State | null }, { state: State }>;

const PULL_INTERVAL = 250;

const covers = (ours: Vector, theirs: Vector): boolean =>
  theirs.every((count, origin) => count <= (ours[origin] ?? 0));

const has = ({ entries }: State, { origin, number }: Entry): boolean =>
  entries.some((entry) => entry.origin === origin && entry.number === number);

/** Whether both changes are about the same item of a cart, or the same value of a register. */
export const isSameItem = (a: Change, b: Change): boolean =>
  a.key === b.key && 'value' in a && 'value' in b && a.value === b.value;

function supersedes(later: Change, earlier: Change): boolean {
  if (later.kind === 'put') return later.key === earlier.key;
  return later.kind === 'remove' && isSameItem(later, earlier);
}

/** Pulls whole states from its peers, and uses the version vector instead of tombstones. */
export class TombstoneFreeReplica {
  readonly #env: StateEnv;
  readonly #replicas: readonly NodeId[];
  #state: State;

  constructor(env: StateEnv, replicas: readonly NodeId[]) {
    this.#env = env;
    this.#replicas = replicas;
    this.#state = env.disk.load('state') ?? { vector: replicas.map(() => 0), entries: [] };
    env.rpc.handle('Pull', (vector) => (covers(vector, this.#state.vector) ? null : this.#state));
    for (const peer of replicas) if (peer !== env.id) env.spawn('pull', () => this.#pull(peer));
  }

  /** An entry that the other state lacks was superseded there, unless it hasn't arrived yet. */
  protected survives(entry: Entry, other: State): boolean {
    return has(other, entry) || entry.number > (other.vector[entry.origin] ?? 0);
  }

  async #pull(peer: NodeId): Promise<void> {
    for (;;) {
      await this.#env.sleep(PULL_INTERVAL);
      const theirs = await this.#env.rpc.call(peer, 'Pull', this.#state.vector, { timeout: 1000 });
      const ours = this.#state;
      if (!theirs || covers(ours.vector, theirs.vector)) continue;
      this.#save({
        vector: ours.vector.map((count, origin) => Math.max(count, theirs.vector[origin] ?? 0)),
        entries: [
          ...ours.entries.filter((entry) => this.survives(entry, theirs)),
          ...theirs.entries.filter((entry) => !has(ours, entry) && this.survives(entry, ours)),
        ],
      });
    }
  }

  #save(state: State): void {
    this.#state = state;
    this.#env.disk.save({ state });
  }

  #canServe(token: Token): boolean {
    return token === null || covers(this.#state.vector, token as Vector);
  }

  read({ type, key }: Query, token: Token) {
    if (!this.#canServe(token)) return 'not-yet';
    const { vector, entries } = this.#state;
    const changes = entries.map(({ change }) => change).filter((change) => change.key === key);
    const sum = changes.reduce((all, change) => all + ('by' in change ? change.by : 0), 0);
    const values = new Set(changes.flatMap((change) => ('value' in change ? change.value : [])));
    return { found: type === 'counter' ? sum : [...values], token: vector };
  }

  write(change: Change, token: Token) {
    if (!this.#canServe(token)) return 'not-yet';
    const origin = this.#replicas.indexOf(this.#env.id);
    const number = (this.#state.vector[origin] ?? 0) + 1;
    const entries = this.#state.entries.filter((entry) => !supersedes(change, entry.change));
    if (change.kind !== 'remove') entries.push({ origin, number, change });
    this.#save({ vector: this.#state.vector.with(origin, number), entries });
    return { token: this.#state.vector };
  }
}

export const startWithoutTombstones =
  (Replica: typeof TombstoneFreeReplica): Start =>
  (env: StateEnv, { replicas }) =>
    new Replica(env, replicas);
