/**
 * Tracks causality with a graph instead of version vectors. Each delta has a random ID and lists
 * its parents, and a token lists the newest deltas. Deltas are pushed along a spanning tree, and
 * anti-entropy repairs losses by reading a peer's journal from a cursor.
 */
import type { Env, NodeId } from '#harness';
import type { Change, Start } from '../../../../../labs/lab6-gossip/types.ts';

type Names = readonly string[];
/** `value` is null for a remove. `ends` lists the deltas that this one supersedes. */
type Delta = readonly [
  name: string,
  parents: Names,
  key: string,
  value: string | number | null,
  ends: Names,
];
type Arrival = { readonly delta: Delta; readonly from: NodeId };
type Message =
  | { readonly news: readonly Delta[] }
  | { readonly heads: Names; readonly length: number };
type GraphEnv = Env<{ Journal(from: number): readonly Delta[] }, Record<string, readonly Delta[]>>;

const CHILDREN = 5;
const MAX_NEWS = 25;

class Graph {
  readonly journal: Delta[] = [];
  readonly heads = new Set<string>();
  readonly #known = new Set<string>();
  readonly #cells = new Map<string, Map<string, string | number>>();

  knows(names: Names | null): boolean {
    return names?.every((name) => this.#known.has(name)) ?? true;
  }

  cell(key: string): Map<string, string | number> {
    const cell = this.#cells.get(key) ?? new Map<string, string | number>();
    this.#cells.set(key, cell);
    return cell;
  }

  apply(delta: Delta): void {
    const [name, parents, key, value, ends] = delta;
    this.journal.push(delta);
    this.#known.add(name);
    this.heads.add(name);
    for (const parent of parents) this.heads.delete(parent);
    for (const ended of ends) this.cell(key).delete(ended);
    if (value !== null) this.cell(key).set(name, value);
  }

  describe(change: Change, name: string): Delta {
    const { key } = change;
    if (change.kind === 'increment') return [name, [...this.heads], key, change.by, []];
    const { kind, value } = change;
    const ends = [...this.cell(key)]
      .filter(([, old]) => kind === 'put' || (kind === 'remove' && old === value))
      .map(([old]) => old);
    return [name, [...this.heads], key, kind === 'remove' ? null : value, ends];
  }
}

const parentOf = (place: number): number => Math.floor((place - 1) / CHILDREN);

/** Returns a function that applies deltas, saves them, and forwards them along the tree. */
function openTree(env: GraphEnv, replicas: readonly NodeId[], graph: Graph) {
  const me = replicas.indexOf(env.id);
  const neighbours = replicas.filter((_, i) => parentOf(i) === me || parentOf(me) === i);
  const fresh: Arrival[] = [];
  let early: Arrival[] = [];
  async function push(): Promise<void> {
    await env.sleep(100);
    const batch = fresh.splice(0);
    for (const to of neighbours) {
      const news = batch.filter(({ from }) => from !== to).map(({ delta }) => delta);
      if (news.length > 0) env.net.send(to, { news: news.slice(0, MAX_NEWS) });
    }
  }
  return (deltas: readonly Delta[], sender: NodeId): void => {
    const [first, wasIdle] = [graph.journal.length, fresh.length === 0];
    const arrivals = [...deltas.map((delta) => ({ delta, from: sender })), ...early];
    early = [];
    for (const arrival of arrivals) {
      const [name, parents] = arrival.delta;
      if (graph.knows([name])) continue;
      const isReady = graph.knows(parents);
      if (isReady) graph.apply(arrival.delta);
      (isReady ? fresh : early).push(arrival);
    }
    if (graph.journal.length === first) return;
    env.disk.save({ [first]: graph.journal.slice(first) });
    if (wasIdle) env.spawn('push', push);
  };
}

export const start: Start = (env: GraphEnv, { replicas }) => {
  const graph = new Graph();
  for (let page; (page = env.disk.load(`${graph.journal.length}`));)
    for (const delta of page) graph.apply(delta);
  const take = openTree(env, replicas, graph);
  const cursors = new Map<NodeId, number>();

  async function repair(peer: NodeId, heads: Names, length: number): Promise<void> {
    // Wait first, since the missing deltas may still arrive through the tree.
    if (!graph.knows(heads)) await env.sleep(700);
    if (!graph.knows(heads))
      take((await env.rpc.call(peer, 'Journal', cursors.get(peer) ?? 0)) ?? [], peer);
    if (graph.knows(heads)) cursors.set(peer, length);
  }

  env.rpc.handle('Journal', (from) => graph.journal.slice(from));
  env.net.receive((received, from) => {
    const message = received as Message;
    if ('news' in message) take(message.news, from);
    else env.spawn('repair', () => repair(from, message.heads, message.length));
  });
  env.spawn('announce', async () => {
    const peers = replicas.filter((id) => id !== env.id);
    for (let turn = Math.floor(env.random() * peers.length); ; turn++) {
      await env.sleep(600 + 400 * env.random());
      const news = { heads: [...graph.heads], length: graph.journal.length };
      env.net.send(peers[turn % peers.length] ?? '', news);
    }
  });
  return {
    read({ type, key }, token) {
      if (!graph.knows(token as Names | null)) return 'not-yet';
      const values = [...graph.cell(key).values()];
      const sum = values.reduce((all: number, one) => all + Number(one), 0);
      const found = type === 'counter' ? sum : [...new Set(values.map(String))];
      return { found, token: [...graph.heads] };
    },
    write(change, token) {
      if (!graph.knows(token as Names | null)) return 'not-yet';
      const name = Math.floor(env.random() * 2 ** 46).toString(36);
      take([graph.describe(change, name)], env.id);
      return { token: [name] };
    },
  };
};
