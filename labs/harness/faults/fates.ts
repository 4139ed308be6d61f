import type { Plain } from '../env.ts';
import type { LinkDials } from '../data/datagram.ts';
import { sampleDistribution, type RandomStream } from '../data/random.ts';

/** One link's random streams, indexed by datagram. `tie` orders simultaneous arrivals. */
export type LinkRandomStreams = {
  readonly [kind in 'loss' | 'duplicate' | 'latency' | 'reorder' | 'delay' | 'tie']: RandomStream;
};

/**
 * What the network does with one datagram. Times are in whole µs. An *intervention* is a rule by
 * which a scenario or fault intercepts datagrams.
 */
export type Fate = {
  /** Dropped at random (`loss`) or by an intervention (`blocked`). */
  readonly lost?: 'loss' | 'blocked';
  /** Whether the datagram itself, or only a copy, is held until it is released. */
  readonly held?: 'itself' | 'copy';
  /** The message that replaces the original. */
  readonly altered?: Plain;
  readonly latency?: number;
  /** Extra delay from reordering or from an intervention. */
  readonly late?: number;
  /** If the datagram is duplicated, the latency of the duplicate. */
  readonly again?: number;
};

/** Set in a datagram's index so that its duplicate gets different random numbers. */
const COPY_BIT = 0x40000000;

export const tieBreaker = (rng: LinkRandomStreams, index: number, copy: 0 | 1): number =>
  rng.tie.uint32(copy === 0 ? index : index | COPY_BIT);

const toMicros = (ms: number): number => Math.round(ms * 1000);

export const drawLatency = (dials: LinkDials, rng: LinkRandomStreams, index: number): number =>
  toMicros(sampleDistribution(dials.latency, rng.latency.uniform(index)));

/** Picks an extra delay from `reorder.later` with probability `reorder.part`, or else 0. */
function drawReorderDelay({ reorder }: LinkDials, rng: LinkRandomStreams, index: number): number {
  if (!reorder || rng.reorder.uniform(index) >= reorder.part) return 0;
  return toMicros(sampleDistribution(reorder.later, rng.delay.uniform(index)));
}

/** Randomly decides the fate of a link's nth datagram. `dials` are the link's settings. */
export function drawFate(dials: LinkDials, rng: LinkRandomStreams, index: number): Fate {
  if (dials.loss > 0 && rng.loss.uniform(index) < dials.loss) return { lost: 'loss' };
  const latency = drawLatency(dials, rng, index);
  const late = drawReorderDelay(dials, rng, index);
  const isCopied = dials.duplication > 0 && rng.duplicate.uniform(index) < dials.duplication;
  const copyIndex = index | COPY_BIT;
  const again = isCopied
    ? drawLatency(dials, rng, copyIndex) + drawReorderDelay(dials, rng, copyIndex)
    : 0;
  if (late === 0) return isCopied ? { latency, again } : { latency };
  return isCopied ? { latency, late, again } : { latency, late };
}

/** Delays a datagram, and its duplicate, by `by` µs. */
export function delayFate(fate: Fate, by: number): Fate {
  if (by === 0 || fate.lost) return fate;
  const { late = 0, again } = fate;
  return { ...fate, late: late + by, ...(again !== undefined && { again: again + by }) };
}

/** Whether an intervention held, blocked or altered the datagram. */
export const wasIntercepted = ({ held, lost, altered }: Fate): boolean =>
  held !== undefined || lost === 'blocked' || altered !== undefined;
