import type { TraceEvent } from '#harness';

/** The symbol for an event in its node's column. */
export type Mark = {
  /** An SVG path centered on the origin. */
  readonly path: string;
  readonly style: string;
};

const DOT = 'M-2.5 0a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0 -5 0z';
const DISC = 'M-5 0a5 5 0 1 0 10 0a5 5 0 1 0 -10 0z';
const ROW = 'M-8 -6h16v12h-16z';
const SQUARE = 'M-5 -5h10v10h-10z';
const DIAMOND = 'M0 -6L6 0L0 6L-6 0z';
const TRIANGLE_DOWN = 'M-5.5 -4h11L0 5.5z';
const TRIANGLE_UP = 'M-5.5 4h11L0 -5.5z';
export const BARS = 'M-3 -5v10M3 -5v10';
const BOLT = 'M2 -7L-4 1h3.5L-2 7L4 -1H0.5z';
export const CROSS = 'M-4.5 -4.5L4.5 4.5M4.5 -4.5L-4.5 4.5';

/** The entries of the diagram's legend. */
export const MARK_LEGEND: readonly (readonly [Mark, string])[] = [
  [{ path: DOT, style: 'mark' }, 'a message is sent or received'],
  [{ path: CROSS, style: 'cross' }, 'a message is lost, or a node crashes'],
  [{ path: BARS, style: 'cross' }, 'a message is held back, or a node is paused'],
  [{ path: SQUARE, style: 'mark' }, 'a write reaches the disk'],
  [{ path: TRIANGLE_DOWN, style: 'mark' }, 'the application makes a call'],
  [{ path: TRIANGLE_UP, style: 'mark' }, 'the call returns'],
  [{ path: DIAMOND, style: 'mark done' }, 'an operation takes effect (a log entry is applied)'],
  [{ path: DISC, style: 'mark' }, 'a node starts'],
  [{ path: DISC, style: 'mark wrong' }, 'a rule is broken'],
  [{ path: ROW, style: 'back proof' }, 'highlighted rows prove that a rule was broken'],
  [{ path: DISC, style: 'mark faded' }, 'faded events could not have affected the selected event'],
];

/** Chooses an event's symbol. Most differ in shape as well as color, for color-blind readers. */
export function chooseMark({ type }: TraceEvent): Mark {
  switch (type) {
    case 'start':
      return { path: DISC, style: 'mark' };
    case 'crash':
    case 'torn':
    case 'drop':
      return { path: CROSS, style: 'cross' };
    case 'pause':
    case 'hold':
      return { path: BARS, style: 'cross' };
    case 'save':
      return { path: SQUARE, style: 'mark hollow' };
    case 'durable':
      return { path: SQUARE, style: 'mark' };
    case 'probe':
      return { path: DIAMOND, style: 'mark done' };
    case 'invoke':
      return { path: TRIANGLE_DOWN, style: 'mark' };
    case 'return':
      return { path: TRIANGLE_UP, style: 'mark' };
    case 'fault':
      return { path: BOLT, style: 'mark fault' };
    case 'bug':
    case 'violation':
      return { path: DISC, style: 'mark wrong' };
    default:
      return { path: DOT, style: 'mark' };
  }
}
