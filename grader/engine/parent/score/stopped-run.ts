/**
 * Helpers for diagnosing a run that was stopped for exceeding a limit, such as on time, memory or
 * events. An `EventSample` shows what the run was doing at the time.
 */
import type { MessageCount, EventSample } from '../../../kit/lab-kit.ts';
import type { ExceededLimit } from '../../protocol/messages.ts';
import type { MapStack, SourceLocation } from '../bundle/stack-mapper.ts';
import { isStorm } from '../../run/event-sampler.ts';

/** An `EventSample` in which each kind of message has source locations instead of a stack. */
export type LocatedSample = Omit<EventSample, 'kinds'> & {
  readonly kinds: readonly (Omit<MessageCount, 'stack'> & {
    readonly places: readonly SourceLocation[];
  })[];
};

export const locateSample = (sample: EventSample, mapStack: MapStack): LocatedSample => ({
  ...sample,
  kinds: sample.kinds.map(({ stack, ...kind }) => ({ ...kind, places: mapStack(stack) })),
});

/** Whether the limit applies to usage that builds up over many events: total time or memory. */
export const isCumulative = ({ kind }: ExceededLimit): boolean =>
  kind === 'slow' || kind === 'memory';

/**
 * The minimum number of events for diagnosing a message storm. If a run hits a limit with fewer
 * events, the cause is slow event handling.
 */
const MIN_STORM_EVENTS = 40_000;

export const isEndedByStorm = (exceeded: ExceededLimit, sample: EventSample | undefined): boolean =>
  isCumulative(exceeded) &&
  exceeded.events >= MIN_STORM_EVENTS &&
  sample !== undefined &&
  isStorm(sample);
