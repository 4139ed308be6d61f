/** Drawing primitives for figures. A width of 420 units keeps their text legible on a phone. */
import { escapeHtml } from '../../viewer/file/escape-html.ts';

export const WIDTH = 420;
export const MIDDLE = WIDTH / 2;

export type Shapes = string | readonly Shapes[];
export type Point = readonly [x: number, y: number];
export type Area = readonly [x: number, y: number, width: number, height: number];
export type Tone = 'ink' | 'dim' | 'blue' | 'orange' | 'purple' | 'teal' | 'red' | 'green';
/** CSS classes from `render-figure.ts`: a tone plus modifiers, such as `red bold start`. */
export type Look = string;

export type Figure = {
  readonly title: string;
  /** A text alternative for screen readers. */
  readonly description: string;
  readonly height: number;
  readonly shapes: Shapes;
};

/** Figures keyed by file name, without the extension. */
export type Figures = Readonly<Record<string, Figure>>;

const LINE_HEIGHT = 17;

/**
 * Rounds to one decimal place. This also keeps the output reproducible, since the last digits of a
 * sine vary between machines.
 */
const round = (value: number): number => Math.round(value * 10) / 10;
const formatPoints = (points: readonly Point[]): string =>
  points.map(([x, y]) => `${round(x)},${round(y)}`).join(' ');

/** Draws one or more lines of text, centered on the point unless `look` has `start` or `end`. */
export function text([x, y]: Point, words: string, look: Look = 'ink'): Shapes {
  return words.split('\n').flatMap((one, index, lines) => {
    const baseline = round(y + 4.7 + (index - (lines.length - 1) / 2) * LINE_HEIGHT);
    const place = `x="${round(x)}" y="${baseline}"`;
    return one === '' ? [] : `<text class="${look}" ${place}>${escapeHtml(one)}</text>`;
  });
}

export function box(area: Area, words: string, look: Look): Shapes {
  const [x, y, width, height] = area;
  const size = `width="${round(width)}" height="${round(height)}"`;
  return [
    `<rect class="${look}" x="${round(x)}" y="${round(y)}" ${size} rx="5"/>`,
    text([x + width / 2, y + height / 2], words),
  ];
}

/** Outlines a group of shapes, with a label in the upper left corner. */
export const frame = (area: Area, name: string): Shapes => [
  box(area, '', 'lane hollow'),
  text([area[0] + 10, area[1] + 15], name, 'dim start'),
];

export const circle = ([x, y]: Point, radius: number, words: string, look: Look): Shapes => [
  `<circle class="${look}" cx="${round(x)}" cy="${round(y)}" r="${radius}"/>`,
  text([x, y], words),
];

export const dot = (at: Point, tone: Tone): Shapes => circle(at, 4, '', `${tone} solid`);

export const line = (points: readonly Point[], look: Look = 'ink'): Shapes =>
  `<polyline class="${look}" points="${formatPoints(points)}"/>`;

export const horizontal = (y: number, from: number, to: number, look?: Look): Shapes =>
  line(
    [from, to].map((x): Point => [x, y]),
    look,
  );

export const vertical = (x: number, from: number, to: number, look?: Look): Shapes =>
  line(
    [from, to].map((y): Point => [x, y]),
    look,
  );

/** Returns the point `distance` units from `from` in the direction of `to`. */
export function towards(from: Point, to: Point, distance: number): Point {
  const [across, down] = [to[0] - from[0], to[1] - from[1]];
  const share = distance / Math.hypot(across, down);
  return [from[0] + across * share, from[1] + down * share];
}

/** Returns a point on a circle. The angle is measured clockwise from the top. */
export function around([x, y]: Point, radius: number, degrees: number): Point {
  const angle = (degrees * Math.PI) / 180;
  return [x + radius * Math.sin(angle), y - radius * Math.cos(angle)];
}

export function arrow(points: readonly [Point, Point, ...Point[]], look: Look = 'ink'): Shapes {
  const [before = points[0], tip = points[1]] = points.slice(-2);
  const [x, y] = towards(tip, before, 8);
  const [across, down] = [(tip[1] - y) * 0.45, (x - tip[0]) * 0.45];
  const head = formatPoints([tip, [x + across, y + down], [x - across, y - down]]);
  return [
    line([...points.slice(0, -1), [x, y]], look),
    `<polygon class="${look}" points="${head}"/>`,
  ];
}

/** A straight arrow, shortened by `gap` at both ends, for example to connect two circles. */
export const link = (from: Point, to: Point, gap: number, look: Look = 'ink'): Shapes =>
  arrow([towards(from, to, gap), towards(to, from, gap)], look);

/** Marks a loss, a crash or a refusal. */
export const cross = (at: Point): Shapes =>
  [45, 135].map((angle) => line([around(at, 8, angle), around(at, 8, angle + 180)], 'red thick'));

/** A node's lifeline in a sequence diagram. Time runs downward. */
export const lane = (x: number, name: string, top: number, bottom: number): Shapes => [
  text([x, top], name, 'ink bold'),
  vertical(x, top + 13, bottom, 'lane'),
];

/** A message between two lanes. The arrow slopes down to show the delay. */
export const message = (from: number, to: number, y: number, words: string, tone: Tone): Shapes => [
  link([from, y], [to, y + 12], 0, tone),
  text([(from + to) / 2, y - 8], words, tone),
];

export function lostMessage(from: number, to: number, y: number, words: string): Shapes {
  const end: Point = [from + (to - from) * 0.65, y + 10];
  return [
    line([[from, y], end], 'red dashed'),
    cross(end),
    text([(from + to) / 2, y - 8], words, 'red'),
  ];
}

/** A caption at the bottom of a figure that states its main point. */
export const caption = (y: number, words: string): Shapes => text([MIDDLE, y], words, 'dim');
