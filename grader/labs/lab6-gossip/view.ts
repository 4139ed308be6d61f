/**
 * Lab 6's run diagram. Students choose their own message and disk formats, so a replica's card
 * shows only what clients have observed.
 */
import { isFields, type NodeId, type TraceEvent } from '#harness';
import type { Found, Key } from '../../../labs/lab6-gossip/types.ts';
import { describeCalls, followCalls, type Calls } from '../../viewer/call-state.ts';
import type { Chip, LabView, StateCard } from '../../viewer/lab-view.ts';
import { argumentsOf, describeFound, labels, quote } from './story/labels.ts';

/** The last answer to a read of a key. */
type Shown = { readonly key: Key; readonly found: Found; readonly at: number };

type ReplicaState = {
  readonly calls: Calls;
  /** The key of each pending read, by call ID. */
  readonly reading: { readonly [call: number]: Key };
  readonly shown: readonly Shown[];
  readonly writes: number;
};
type State = { readonly [node: NodeId]: ReplicaState };

const NEW_REPLICA: ReplicaState = { calls: [], reading: {}, shown: [], writes: 0 };

/** A card shows at most this many keys, the most recently read ones. */
const MAX_KEYS = 8;

function followReplica(before: ReplicaState, event: TraceEvent): ReplicaState {
  const replica = { ...before, calls: followCalls(before.calls, event, labels) };
  if (event.type === 'invoke' && event.method === 'read')
    return { ...replica, reading: { ...before.reading, [event.call]: argumentsOf(event)[0].key } };
  if (event.type !== 'return') return replica;
  const { [event.call]: key, ...reading } = before.reading;
  if (!isFields(event.value)) return { ...replica, reading };
  if (event.method === 'write') return { ...replica, writes: before.writes + 1 };
  if (key === undefined) return replica;
  const latest = { key, found: event.value['found'] as Found, at: event.at };
  const shown = [...before.shown.filter((one) => one.key !== key), latest].slice(-MAX_KEYS);
  return { ...replica, reading, shown };
}

const FOLLOWED: readonly TraceEvent['type'][] = ['start', 'crash', 'invoke', 'return'];

function follow(state: State, event: TraceEvent): State {
  if (!('node' in event) || !FOLLOWED.includes(event.type)) return state;
  return { ...state, [event.node]: followReplica(state[event.node] ?? NEW_REPLICA, event) };
}

function describeShown({ key, found, at }: Shown): Chip {
  const text = `${quote(key)}: ${describeFound(found)}`;
  return { text, title: `${text}, read at ${at} ms` };
}

const describeReplica = (node: NodeId, { calls, shown, writes }: ReplicaState): StateCard => ({
  node,
  title: node,
  summary: `has confirmed ${writes} write${writes === 1 ? '' : 's'}`,
  lines: [{ name: 'last shown', chips: shown.map(describeShown) }, describeCalls(calls)],
});

export const view: LabView<State> = {
  labels,
  createPainter: () => () => undefined,
  isRoutine: () => true,
  stages: { begun: 'not answered', done: 'answered' },
  checks: {
    return: [
      'always-answers',
      'nothing-invented',
      'keeps-writes',
      'counts-once',
      'removed-stays-removed',
      'spreads',
      'session-goes-forward',
      'causes-first',
    ],
  },
  initialState: {},
  follow,
  describeState: (state, nodes) =>
    nodes.flatMap((node) => (state[node] ? [describeReplica(node, state[node])] : [])),
};
