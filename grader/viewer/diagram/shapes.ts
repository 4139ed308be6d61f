/** An SVG element as plain data, so that tests can inspect a drawing without a DOM. */
export type Shape = {
  readonly tag: 'g' | 'path' | 'rect' | 'text' | 'svg';
  readonly attributes: Readonly<Record<string, string | number>>;
  readonly children: readonly (Shape | string)[];
};

export const shape = (
  tag: Shape['tag'],
  attributes: Shape['attributes'],
  ...children: readonly (Shape | string)[]
): Shape => ({ tag, attributes, children });

const round = (value: number): number => Math.round(value * 10) / 10;

export type Point = readonly [x: number, y: number];

/** A polyline through `points`. */
export const line = (style: string, ...points: readonly Point[]): Shape => {
  const path = points.map(([x, y], i) => `${i === 0 ? 'M' : 'L'}${round(x)} ${round(y)}`);
  return shape('path', { class: style, d: path.join('') });
};

/** Half the width of an arrowhead, as a fraction of its length. */
const HEAD_WIDTH = 0.42;

/** An arrow whose head is `head` pixels long. */
export function arrow(style: string, from: Point, to: Point, head: number): Shape {
  const [x1, y1] = from;
  const [x2, y2] = to;
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const [dx, dy] = [((x2 - x1) / length) * head, ((y2 - y1) / length) * head];
  const side = (turn: number): Point => [
    x2 - dx + turn * HEAD_WIDTH * dy,
    y2 - dy - turn * HEAD_WIDTH * dx,
  ];
  const { attributes } = line(style, from, to, side(1), side(-1), to);
  return shape('path', attributes);
}

export const text = (style: string, [x, y]: Point, words: string, anchor = 'start'): Shape =>
  shape('text', { class: style, x: round(x), y: round(y), 'text-anchor': anchor }, words);

/** A symbol centered on the given point. */
export const mark = (style: string, [x, y]: Point, path: string): Shape =>
  shape('path', { class: style, d: path, transform: `translate(${round(x)} ${round(y)})` });
