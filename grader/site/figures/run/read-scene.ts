import {
  describeMessage,
  type EventOf,
  type Millis,
  type TimelineLabels,
  type TraceEvent,
} from '#harness';
import type { StateCard } from '../../../viewer/lab-view.ts';
import { lastMoment, mainMoment } from '../../../viewer/run/navigation.ts';
import type { ViewerState } from '../../../viewer/run/viewer-state.ts';
import { findFlights } from './flights.ts';
import { addReading } from './node-readings.ts';
import { listLinks, nameLink, type RunChange } from './run-changes.ts';
import type { FigureRun } from './run-play.ts';
import type { MessageLabel, Scene } from './scene.ts';

const CUTTING = new Set<string | undefined>(['isolate', 'halves', 'bridge', 'one-way', 'ring']);
const isCutting = (event: TraceEvent): boolean => event.type === 'fault' && CUTTING.has(event.kind);

/**
 * Finds the partitioned links from dropped messages, since fault events don't list them and a story
 * can cut a link without one. Each direction is judged by its latest message or, if it has carried
 * none since a partition began or ended, by its next one.
 */
function findStoryCuts(events: readonly TraceEvent[], count: number): string[] {
  const begin = events.findLastIndex((event, i) => i < count && isCutting(event));
  const next = events.findIndex((event, i) => i >= count && isCutting(event));
  const end = begin < 0 ? count : next < 0 ? events.length : next;
  const dropped = new Set(
    events.flatMap((event) => (event.type === 'drop' && event.why === 'cut' ? event.id : [])),
  );
  const sends = new Map<string, EventOf<'send'>>();
  for (const [i, event] of events.entries()) {
    if (i < begin || i >= end || event.type !== 'send' || event.forged) continue;
    const direction = `${event.node} ${event.to}`;
    if (i < count || !sends.has(direction)) sends.set(direction, event);
  }
  return [...sends.values()].flatMap(({ id, node, to }) =>
    dropped.has(id) ? nameLink(node, to) : [],
  );
}

const findReaderCuts = (changes: readonly RunChange[], now: Millis): string[] =>
  changes.flatMap((one) =>
    one.do === 'cut' && one.at <= now && now < one.at + (one.for ?? 0)
      ? listLinks(one).map((link) => nameLink(...link))
      : [],
  );

/** Labels a message with its first word. Plain data, such as `{work: 5}`, gets its first key. */
function labelMessage(description: string): MessageLabel {
  const [first = '', ...rest] = description.split(' ');
  const detail = first.startsWith('{') ? description : rest.join(' ');
  return { text: first.replaceAll(/^\{(?!\})|[:,]$/g, ''), detail };
}

/** Adds a node's latest print, which is all that many of the plays' own programs reveal. */
function addPrint(card: StateCard, past: readonly TraceEvent[]): StateCard {
  const latest = past.findLast(
    (event) => (event.type === 'say' || event.type === 'crash') && event.node === card.node,
  );
  if (latest?.type !== 'say') return card;
  const line = { name: 'last printed', chips: [{ text: latest.text }] };
  return { ...card, lines: [...card.lines, line] };
}

const expandChips = (card: StateCard): StateCard => ({
  ...card,
  lines: card.lines.map(({ name, chips }) => ({
    name,
    chips: chips.map((chip) => ({ ...chip, text: chip.fullText ?? chip.text })),
  })),
});

/** Computes the cluster's state just after the diagram's selected row. */
export function readScene(
  { run, row, cards }: ViewerState,
  { describe = describeMessage }: TimelineLabels,
  changes: readonly RunChange[],
  shownRun: Pick<FigureRun, 'events' | 'readings'>,
): Scene {
  const listEvents = (moments: typeof run.moments): TraceEvent[] =>
    moments.flatMap(({ event, outcomes }) => [event, ...outcomes]);
  const last = lastMoment(run, row);
  const events = listEvents(run.moments);
  const count = listEvents(run.moments.slice(0, last + 1)).length;
  const [since = 0, now = 0] = [mainMoment(run, row), last].map((i) => run.moments[i]?.event.at);
  const lanes = [...(run.moments[last]?.lanes ?? [])];
  const place = shownRun.events.findIndex((event) => event === run.moments[last]?.event);
  const past = shownRun.events.slice(0, place + 1);
  // A message to a node that the story plays ends in a drop, which the moments leave out.
  const ended = new Set(
    past.flatMap((event) =>
      event.type === 'drop' && event.why === 'no-such-node' ? event.id : [],
    ),
  );
  const flights = findFlights(events, count, since)
    .filter(({ state, send }) => state !== 'flying' || !ended.has(send.id))
    .map((flight) => {
      const color = run.colors[run.moments.findIndex(({ event }) => event === flight.send)];
      return { ...flight, ...labelMessage(describe(flight.send.message)), color };
    });
  // A lab's view has no card for a node that runs a play's own program.
  const blankCards = run.nodes
    .filter((node) => !cards.some(({ card }) => card.node === node))
    .map((node): StateCard => ({ node, title: node, summary: '', lines: [] }));
  return {
    nodes: run.nodes,
    cards: [...cards.map(({ card }) => card), ...blankCards].map((card) =>
      expandChips(addPrint(addReading(card, shownRun.readings, place), past)),
    ),
    stopped: new Map(
      lanes.flatMap(([node, lane]) => (lane === 'down' || lane === 'paused' ? [[node, lane]] : [])),
    ),
    cuts: new Set([...findStoryCuts(events, count), ...findReaderCuts(changes, now)]),
    flights,
  };
}
