import type { Plain } from '../env.ts';
import type { LinkDials } from '../data/datagram.ts';
import { sampleDistribution, type RandomStream } from '../data/random.ts';

/** The random streams that decide what happens to the datagrams on one link. */
export type LinkRandomStreams = {
  readonly [kind in 'loss' | 'copy' | 'latency' | 'late' | 'lateness' | 'tie']: RandomStream;
};

/** What the network does with one datagram. Times are in whole µs. */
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

export const tieBreaker = (draws: LinkRandomStreams, number: number, copy: 0 | 1): number =>
  draws.tie.uint32(copy === 0 ? number : number | COPY_BIT);

const toMicros = (ms: number): number => Math.round(ms * 1000);

export const drawLatency = (dials: LinkDials, draws: LinkRandomStreams, n: number): number =>
  toMicros(sampleDistribution(dials.latency, draws.latency.uniform(n)));

function drawLateness({ reorder }: LinkDials, draws: LinkRandomStreams, n: number): number {
  if (!reorder || draws.late.uniform(n) >= reorder.part) return 0;
  return toMicros(sampleDistribution(reorder.later, draws.lateness.uniform(n)));
}

/** Randomly decides the fate of the datagram with this index on its link. */
export function drawFate(dials: LinkDials, draws: LinkRandomStreams, number: number): Fate {
  if (dials.loss > 0 && draws.loss.uniform(number) < dials.loss) return { lost: 'loss' };
  const latency = drawLatency(dials, draws, number);
  const late = drawLateness(dials, draws, number);
  const twice = dials.duplication > 0 && draws.copy.uniform(number) < dials.duplication;
  const n = number | COPY_BIT;
  const again = twice ? drawLatency(dials, draws, n) + drawLateness(dials, draws, n) : 0;
  if (late === 0) return twice ? { latency, again } : { latency };
  return twice ? { latency, late, again } : { latency, late };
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
