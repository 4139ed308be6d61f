/** The default view for a program with an unknown protocol. Shows each node's disk and calls. */
import {
  isFields,
  shorten,
  type Cells,
  type NodeId,
  type Plain,
  type TimelineLabels,
} from '#harness';
import { describeCalls, followCalls, type Calls } from './call-state.ts';
import type { CardLine, LabView, StateCard } from './lab-view.ts';

/** A node's durable cells, with the most recently saved last. */
type Disk = readonly (readonly [name: string, value: Plain])[];
type Node = { readonly disk: Disk; readonly calls: Calls };
type Nodes = { readonly [node: NodeId]: Node };

const NEW_NODE: Node = { disk: [], calls: [] };
/**
 * The maximum number of disk cells to show per node. A log may use one cell per entry, and showing
 * them all would push the other nodes' cards off the screen.
 */
const MAX_CELLS = 6;

const saveCells = (disk: Disk, cells: Cells): Disk => [
  ...disk.filter(([name]) => !Object.hasOwn(cells, name)),
  ...Object.entries(cells).filter(([, value]) => value !== null),
];

/** Uses one chip per field, so that the line can wrap between fields. */
function describeCell([name, value]: Disk[number]): CardLine {
  const texts = isFields(value)
    ? Object.entries(value).map(([key, field]) => `${key}: ${shorten(field, 3)}`)
    : [shorten(value, 3)];
  return { name, chips: texts.map((text) => ({ text, title: text })) };
}

function describeDisk(disk: Disk): CardLine[] {
  if (disk.length === 0) return [{ name: 'disk', chips: [] }];
  const shown = disk.slice(-MAX_CELLS).toSorted(([a], [b]) => a.localeCompare(b, 'en'));
  const older = { name: 'older cells', chips: [{ text: String(disk.length - MAX_CELLS) }] };
  return [...shown.map(describeCell), ...(disk.length > MAX_CELLS ? [older] : [])];
}

function describeNode(node: NodeId, { disk, calls }: Node): StateCard {
  const open = calls.filter(({ answer }) => answer === undefined).length;
  const summary = open === 0 ? '' : `has ${open} pending call${open === 1 ? '' : 's'}`;
  const lines = [...describeDisk(disk), ...(calls.length > 0 ? [describeCalls(calls)] : [])];
  return { node, title: node, summary, lines };
}

export const createPlainView = (labels: TimelineLabels): LabView<Nodes> => ({
  labels,
  createPainter: () => () => undefined,
  stages: { kept: 'on disk', begun: 'pending', done: 'answered' },
  initialState: {},
  follow(nodes, event) {
    if (!('node' in event) || event.type === 'violation') return nodes;
    const node = nodes[event.node] ?? NEW_NODE;
    const isSaved = event.type === 'durable' || (event.type === 'torn' && event.kept);
    const disk = isSaved ? saveCells(node.disk, event.cells) : node.disk;
    return { ...nodes, [event.node]: { disk, calls: followCalls(node.calls, event, labels) } };
  },
  describeState: (state, nodes) => nodes.map((node) => describeNode(node, state[node] ?? NEW_NODE)),
});

export const view: LabView<Nodes> = createPlainView({});
