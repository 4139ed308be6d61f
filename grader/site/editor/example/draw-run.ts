/** Draws a simplified sequence diagram for newcomers, with only two nodes and their messages. */
import { shape, type Shape } from '../../../viewer/diagram/shapes.ts';
import { toSvg } from '../../../viewer/page/dom.ts';
import type { ExampleArrow } from './example-run.ts';

const [WIDTH, CLIENT, BANK] = [400, 30, 370];
const [TOP, ROW] = [56, 27];
/** The distance from an arrow's left end to its label. */
const INDENT = 14;

function drawArrow({ isRequest, label, call }: ExampleArrow, top: number, bottom: number): Shape {
  const [left, right] = isRequest ? [top, bottom] : [bottom, top];
  const length = Math.hypot(BANK - CLIENT, right - left);
  const angle = (Math.atan2(right - left, BANK - CLIENT) * 180) / Math.PI;
  const path = isRequest ? `M0 0H${length}m-9 -4l9 4l-9 4` : `M${length} 0H0m9 -4l-9 4l9 4`;
  const transform = `translate(${CLIENT} ${left}) rotate(${angle})`;
  return shape(
    'g',
    { class: `arrow call${call}`, transform },
    shape('path', { d: path }),
    // The late reply's label goes below its arrow to avoid an overlap.
    shape('text', { x: INDENT, y: !isRequest && call === 0 ? 18 : -7 }, label),
  );
}

export function drawRun(arrows: readonly ExampleArrow[]): SVGElement {
  const places = arrows.flatMap(({ sent, arrived }) => [sent, arrived]).toSorted((a, b) => a - b);
  // Push the last arrival down by one row to emphasize how late it is.
  const toY = (place: number): number =>
    TOP + (places.indexOf(place) + (place === places.at(-1) ? 1 : 0)) * ROW;
  const height = TOP + places.length * ROW + 20;
  const drawNode = (name: string, x: number): Shape[] => [
    shape('text', { class: 'node', x, y: 16 }, name),
    shape('path', { class: 'life', d: `M${x} 26V${height}` }),
  ];
  const arrivals = arrows
    .toSorted((a, b) => a.arrived - b.arrived)
    .map(({ isRequest, label }) => `${isRequest ? 'request' : 'reply'} ${label}`);
  const label = `Messages in order of arrival: ${arrivals.join('; ')}.`;
  return toSvg(
    shape(
      'svg',
      { viewBox: `0 0 ${WIDTH} ${height}`, role: 'img', 'aria-label': label },
      ...drawNode('client', CLIENT),
      ...drawNode('bank', BANK),
      ...arrows.map((arrow) => drawArrow(arrow, toY(arrow.sent), toY(arrow.arrived))),
    ),
  );
}
