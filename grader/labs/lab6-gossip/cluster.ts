/**
 * Runs Lab 6's replicas on a real network. The user can write to the first or last replica and
 * watch the change spread to the others.
 */
import { isFields, type NodeId, type Plain } from '#harness';
import type { Change, Found, Query } from '../../../labs/lab6-gossip/types.ts';
import type { ClusterLab, ClusterApi, NodeView } from '../../kit/cluster-lab.ts';
import { argumentsOf } from './rules/calls.ts';
import { createReplicaBoot } from './story/boot.ts';

const QUERIES: readonly Query[] = [
  { type: 'cart', key: 'cart' },
  { type: 'register', key: 'colour' },
  { type: 'counter', key: 'count' },
];
const ITEMS = ['tea', 'jam', 'egg', 'ham', 'oil', 'nut'];
const COLOURS = ['red', 'blue', 'pink', 'gold'];
const READ_EVERY_MS = 250;

/** Extracts a read's result defensively, since an unfinished program may return anything. */
function readFound(answer: Plain | undefined): Found | undefined {
  const found = isFields(answer) ? answer['found'] : undefined;
  if (typeof found === 'number') return found;
  return Array.isArray(found) ? found.map(String).toSorted() : undefined;
}

const formatFound = (found: Found | undefined): string =>
  typeof found === 'object' ? found.join(' ') || '-' : String(found ?? '?');

const read = async ({ invoke }: ClusterApi, node: NodeId, query: Query) =>
  readFound(await invoke(node, 'read', query, null));

/** Shows a replica's latest read results in its table row. */
function createReplicaView(): NodeView {
  const keys = new Map<number, string>();
  const facts: Record<string, string> = Object.fromEntries(QUERIES.map(({ key }) => [key, '?']));
  return {
    observe(event) {
      if (event.type === 'invoke' && event.method === 'read')
        keys.set(event.call, argumentsOf(event)[0].key);
      if (event.type !== 'return') return;
      const key = keys.get(event.call);
      keys.delete(event.call);
      if (key !== undefined) facts[key] = formatFound(readFound(event.value));
    },
    describe() {
      const summary = Object.entries(facts).map((fact) => fact.join(' '));
      return { group: 'replicas', state: 'replica', facts, summary: summary.join(', ') };
    },
  };
}

/** A write and its description, or the reason why no write is possible. */
type Choice = readonly [change: Change, done: string] | string;

/** The write that each keyboard key triggers. */
const CHOICES: Readonly<Record<string, (shown: Shown, order: Order) => Choice>> = {
  a({ items }, order) {
    const value = order(ITEMS).find((item) => !items.includes(item));
    return value ? [{ kind: 'add', key: 'cart', value }, `added ${value}`] : 'has a full cart';
  },
  r({ items: [value] }) {
    if (value === undefined) return 'has an empty cart';
    return [{ kind: 'remove', key: 'cart', value }, `removed ${value}`];
  },
  s({ colours }, order) {
    const value = order(COLOURS).find((colour) => !colours.includes(colour)) ?? 'grey';
    return [{ kind: 'put', key: 'colour', value }, `set the colour to ${value}`];
  },
  c: () => [{ kind: 'increment', key: 'count', by: 1 }, 'counted 1'],
};

/** The cart items and register values that the replica returned just before the write. */
type Shown = { readonly items: readonly string[]; readonly colours: readonly string[] };
/**
 * Orders the candidate values. The first and last replicas use opposite orders, so that they write
 * different values.
 */
type Order = (list: readonly string[]) => readonly string[];

/**
 * Handles a key that writes to the first or last replica. If all replicas are up, a partition puts
 * these two on opposite sides.
 */
async function press(key: string, user: ClusterApi, size: number): Promise<string | undefined> {
  const choose = CHOICES[key.toLowerCase()];
  if (!choose) return undefined;
  const isFirst = key === key.toLowerCase();
  const node = isFirst ? 'n1' : `n${size}`;
  const found = await Promise.all(QUERIES.map((query) => read(user, node, query)));
  const [items = [], colours = []] = found.map((one) => (typeof one === 'object' ? one : []));
  if (found.includes(undefined)) return `${node} isn't responding.`;
  const choice = choose({ items, colours }, (list) => (isFirst ? list : list.toReversed()));
  if (typeof choice === 'string') return `${node} ${choice}.`;
  const answer = await user.invoke(node, 'write', choice[0], null);
  return isFields(answer) ? `${node} has ${choice[1]}.` : `${node} has not confirmed the write.`;
}

export const cluster: ClusterLab = {
  defaultServers: 3,
  minServers: 2,
  planNodes(count) {
    const replicas = Array.from({ length: count }, (_, i) => `n${i + 1}`);
    return new Map(replicas.map((node) => [node, { replicas }]));
  },
  createBoot: (program, role) => createReplicaBoot(program, role),
  createView: createReplicaView,
  partsToStart: ['A', 'B'],
  partsToServe: ['A', 'B'],
  // The demo's calls belong to no session.
  skipsRule: ({ id }) => id === 'session-goes-forward' || id === 'causes-first',
  describeKeys: ({ size }) =>
    `at n1: a add   r remove   s set the colour   c count   at n${size}: A R S C`,
  async runDemo(user, roles) {
    user.onKey((key) => press(key, user, roles.size));
    const readAll = (node: NodeId) => Promise.all(QUERIES.map((query) => read(user, node, query)));
    for (;;) {
      const answers = await Promise.all([...roles.keys()].map(readAll));
      const copies = answers.filter((found) => !found.includes(undefined));
      const isAgreed = new Set(copies.map((found) => JSON.stringify(found))).size <= 1;
      const state = isAgreed ? 'All running replicas agree.' : 'The replicas differ.';
      user.show(`${state} Press a key to write.`);
      await user.sleep(READ_EVERY_MS);
    }
  },
};
