import { renderList, renderTimeline, type TimelineOptions, type TraceEvent } from '#harness';
import { isOfFault } from '../../engine/shrink/scripted-faults.ts';
import { joinNames } from '../../kit/values.ts';
import { wrapText } from './terminal-style.ts';

type TracePart = {
  readonly tail: readonly TraceEvent[];
  /** Nodes of the scenario that the run does without. */
  readonly removedNodes: readonly string[];
  readonly faultyMessages?: readonly number[] | undefined;
};

/** The events without the messages to nodes that are not there, as far as others show the same. */
function withoutRemovedNodes(run: TracePart): readonly TraceEvent[] {
  const { tail, removedNodes, faultyMessages } = run;
  if (removedNodes.length === 0) return tail;
  const moment = ({ node, at }: { node: string; at: number }): string => `${node} ${at}`;
  const sends = tail.filter((event) => event.type === 'send');
  const sentMoments = new Set(sends.filter(({ to }) => !removedNodes.includes(to)).map(moment));
  // Of a message to all, the copies for nodes that are there say enough.
  const needless = new Set(
    sends
      .filter((send) => removedNodes.includes(send.to) && sentMoments.has(moment(send)))
      .filter((send) => !isOfFault(send, faultyMessages))
      .map(({ id }) => id),
  );
  return tail.filter(
    (event) =>
      !('id' in event && typeof event.id === 'number' && needless.has(event.id)) &&
      !(event.type === 'drop' && event.why === 'no-such-node' && removedNodes.includes(event.to)),
  );
}

/** A story may declare the calm again, with nothing in between. */
const withoutRepeatedCalm = (events: readonly TraceEvent[]): readonly TraceEvent[] =>
  events.filter(({ type }, i) => type !== 'calm' || events[i + 1]?.type !== 'calm');

/** More names than this say less than their number. */
const MAX_NAMED_NODES = 3;

/** "n1, n2 and n3", or how many they are. */
export function formatNodes(nodes: readonly string[]): string {
  if (nodes.length > MAX_NAMED_NODES) return `${nodes.length} other nodes`;
  return joinNames(nodes);
}

function describeRemovedNodes(nodes: readonly string[]): string {
  const names = formatNodes(nodes);
  const those = nodes.length === 1 ? `${names} is` : 'they are';
  return `This run does not need ${names}, so ${those} left out.`;
}

/** A run as a diagram, or as a list. */
export function runTimelineLines(
  run: TracePart,
  options: TimelineOptions,
  form: 'diagram' | 'list' = 'diagram',
): string[] {
  const render = form === 'list' ? renderList : renderTimeline;
  const events = withoutRepeatedCalm(withoutRemovedNodes(run));
  // The arrival of a message says that its hold has ended.
  const isFolded = ({ type }: TraceEvent) => type === 'release' && options.foldsBroadcasts;
  const pins = (one: TraceEvent): boolean => isOfFault(one, run.faultyMessages) && !isFolded(one);
  const lines = render(events, { ...options, pins })
    .trimEnd()
    .split('\n');
  return run.removedNodes.length > 0
    ? [...wrapText(describeRemovedNodes(run.removedNodes), options.width), '', ...lines]
    : lines;
}
