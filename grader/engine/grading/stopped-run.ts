/**
 * Helpers for diagnosing a run that was stopped for exceeding a limit, such as on time, memory or
 * events. An `EventSample` shows what the run was doing at the time.
 */
import type { MessageCount, EventSample } from '../../kit/lab-kit.ts';
import type { ExceededLimit } from '../host/protocol.ts';
import type { MapStack, SourceLocation } from '../loader/stack-mapper.ts';
import { isStorm } from '../run/event-sampler.ts';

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

/** Whether the limit is one that a run approaches over many events, rather than within one. */
export const isCumulative = ({ kind }: ExceededLimit): boolean =>
  kind === 'slow' || kind === 'memory';

/** A run that hit a limit in fewer events than this had slow events, not a *storm* of messages. */
const MIN_STORM_EVENTS = 40_000;

export const isEndedByStorm = (exceeded: ExceededLimit, sample: EventSample | undefined): boolean =>
  isCumulative(exceeded) &&
  exceeded.events >= MIN_STORM_EVENTS &&
  sample !== undefined &&
  isStorm(sample);
