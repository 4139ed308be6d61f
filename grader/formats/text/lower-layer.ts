import type { TraceEvent } from '#harness';
import { occursAtAny } from '../../engine/run/last-changes.ts';
import { linkEvents } from '../../engine/run/link-events.ts';
import type { ShownRun } from '../../engine/parent/score/shown-run.ts';
import { isFaultEvent } from '../../engine/run/scripted-faults.ts';
import type { LowerLayer } from '../../kit/state-changes.ts';

const findMessageId = (event: TraceEvent): number | undefined =>
  'id' in event && event.type !== 'fault' ? event.id : undefined;

/**
 * Hides events from the underlying layer, such as Raft. Faults and the events that prove the
 * violation stay visible.
 */
export function withoutLowerLayer(
  { tail, violation, faultyMessages }: Pick<ShownRun, 'tail' | 'violation' | 'faultyMessages'>,
  { contains }: LowerLayer,
): TraceEvent[] {
  const lower = new Set(
    linkEvents(tail)
      .filter(contains)
      .map(({ event }) => event),
  );
  // Hiding a message also hides its other events, such as its delivery or loss.
  const messages = new Set([...lower].flatMap((event) => findMessageId(event) ?? []));
  const isOwn = (event: TraceEvent): boolean =>
    !lower.has(event) && !messages.has(findMessageId(event) ?? -1);
  const own = tail.filter((event) => isOwn(event) && event.type !== 'violation');
  const bare = (violation?.proof ?? []).filter(
    (row) => !own.some((one) => occursAtAny([row], one)),
  );
  const isNamed = (event: TraceEvent): boolean => isFaultEvent(event, faultyMessages);
  return tail.filter((event) => isOwn(event) || occursAtAny(bare, event) || isNamed(event));
}
