/** Explains a run that had too many events or whose host (worker process) was killed. */
import type { MessageCount, EventSample } from '../../kit/lab-kit.ts';
import type { ExceededLimit } from '../host/protocol.ts';
import type { FindPlaces, SourcePlace } from '../loader/stack-mapper.ts';
import { isStorm } from '../run/event-sampler.ts';

/** A sample of a run's events, with its stacks mapped to source locations. */
export type LocatedSample = Omit<EventSample, 'kinds'> & {
  readonly kinds: readonly (Omit<MessageCount, 'stack'> & {
    readonly places: readonly SourcePlace[];
  })[];
};

export const locateSample = (sample: EventSample, findPlaces: FindPlaces): LocatedSample => ({
  ...sample,
  kinds: sample.kinds.map(({ stack, ...kind }) => ({ ...kind, places: findPlaces(stack) })),
});

/** Time and memory run out over many events. The other limits are exceeded in a single event. */
export const isCumulative = ({ kind }: ExceededLimit): boolean =>
  kind === 'slow' || kind === 'memory';

/** With fewer events before the limit, the cause is slow events, not a storm (message flood). */
const MIN_STORM_EVENTS = 40_000;

export const isEndedByStorm = (exceeded: ExceededLimit, sample: EventSample | undefined): boolean =>
  isCumulative(exceeded) &&
  exceeded.events >= MIN_STORM_EVENTS &&
  sample !== undefined &&
  isStorm(sample);
