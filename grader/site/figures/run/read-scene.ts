import { describeMessage, type Millis, type TimelineLabels, type TraceEvent } from '#harness';
import { lastMoment, mainMoment } from '../../../viewer/run/navigation.ts';
import type { ViewerState } from '../../../viewer/run/viewer-state.ts';
import { findFlights } from './flights.ts';
import { addReading } from './node-readings.ts';
import { listLinks, nameLink, type RunChange } from './run-changes.ts';
import type { FigureRun } from './run-play.ts';
import type { Scene } from './scene.ts';

const CUTTING = new Set<string | undefined>(['isolate', 'halves', 'bridge', 'one-way', 'ring']);
const isCutting = (event: TraceEvent): boolean => event.type === 'fault' && CUTTING.has(event.kind);

/** Infers the partitioned links from dropped messages, since fault events don't list them. */
function findStoryCuts(events: readonly TraceEvent[], count: number): string[] {
  const begin = events.findLastIndex((event, i) => i < count && isCutting(event));
  const end = events.findIndex((event, i) => i >= count && isCutting(event));
  return events
    .slice(Math.max(0, begin), end < 0 ? undefined : end)
    .flatMap((one) => (one.type === 'drop' && one.why === 'cut' ? nameLink(one.from, one.to) : []));
}

const findReaderCuts = (changes: readonly RunChange[], now: Millis): string[] =>
  changes.flatMap((one) =>
    one.do === 'cut' && one.at <= now && now < one.at + (one.for ?? 0)
      ? listLinks(one).map((link) => nameLink(...link))
      : [],
  );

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
  const flights = findFlights(events, count, since).map((flight) => {
    const [text = '', ...detail] = describe(flight.send.message).split(' ');
    const color = run.colors[run.moments.findIndex(({ event }) => event === flight.send)];
    return { ...flight, text, detail: detail.join(' '), color };
  });
  const place = shownRun.events.findIndex((event) => event === run.moments[last]?.event);
  return {
    nodes: run.nodes,
    cards: cards.map(({ card }) => addReading(card, shownRun.readings, place)),
    stopped: new Map(
      lanes.flatMap(([node, lane]) => (lane === 'down' || lane === 'paused' ? [[node, lane]] : [])),
    ),
    cuts: new Set([...findStoryCuts(events, count), ...findReaderCuts(changes, now)]),
    flights,
  };
}
