import { renderList, renderTimeline, type TimelineOptions, type TraceEvent } from '#harness';
import { isGap, type TimelineForm } from '../../../labs/harness/timeline/select.ts';
import { selectTimeline } from '../../../labs/harness/timeline/timeline.ts';
import { isPrint } from '../../engine/protocol/print-log.ts';
import { isFaultEvent } from '../../engine/run/scripted-faults.ts';

type TracePart = {
  readonly tail: readonly TraceEvent[];
  readonly faultyMessages?: readonly number[] | undefined;
};

/** Removes clutter: idle nodes, repeated calm-period markers, and the violation's description. */
function withoutNoise(events: readonly TraceEvent[]): TraceEvent[] {
  const busy = new Set(
    events.flatMap((event) => {
      if (event.type === 'send') return [event.node, event.to];
      return 'node' in event && event.type !== 'start' ? [event.node] : [];
    }),
  );
  return events.flatMap((event, i) => {
    if (event.type === 'start' && busy.size > 0 && !busy.has(event.node)) return [];
    if (event.type === 'calm' && events[i + 1]?.type === 'calm') return [];
    // The report beside the timeline already says what went wrong.
    return event.type === 'violation' ? { ...event, text: '' } : event;
  });
}

function prepareRun(run: TracePart, options: TimelineOptions) {
  // In a condensed timeline, `release` events can be omitted, since the delivery implies them.
  const isFolded = ({ type }: TraceEvent) => type === 'release' && options.foldsBroadcasts;
  const pins = (one: TraceEvent): boolean =>
    isFaultEvent(one, run.faultyMessages) && !isFolded(one);
  const events = options.nodes ? run.tail : withoutNoise(run.tail);
  return [events, { ...options, pins }] as const;
}

/** Renders a run as a diagram or a list. */
export function runTimelineLines(
  run: TracePart,
  options: TimelineOptions,
  form: TimelineForm = 'diagram',
): string[] {
  const render = form === 'list' ? renderList : renderTimeline;
  return render(...prepareRun(run, options))
    .trimEnd()
    .split('\n');
}

/** Counts a run's prints, and those that its timeline shows. */
export function countPrints(
  run: TracePart,
  options: TimelineOptions,
  form: TimelineForm,
): { readonly shown: number; readonly total: number } {
  const total = run.tail.filter(isPrint).length;
  if (total === 0) return { shown: 0, total };
  const { entries } = selectTimeline(...prepareRun(run, options), form);
  return { shown: entries.filter((entry) => !isGap(entry) && isPrint(entry.event)).length, total };
}
