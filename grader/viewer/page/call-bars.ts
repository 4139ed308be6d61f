import { formatTime } from '../diagram/draw-texts.ts';
import type { CallBar } from '../run/proof-calls.ts';
import type { RunModel } from '../run/run-model.ts';
import { button, html } from './dom.ts';

/** Positions an element in the grid, spanning columns `from` to `to` (exclusive). */
function place(element: HTMLElement, line: number, from: number, to = from + 1): HTMLElement {
  element.style.gridArea = `${line + 1} / ${from} / auto / ${to}`;
  return element;
}

/**
 * Draws calls as horizontal bars. Only the order of invocations and returns matters, so each gets
 * one grid column, sized to fit the labels. The first column holds the node names, and calls whose
 * return the proof doesn't cite extend into the last.
 */
export function createCallBars(
  { moments }: RunModel,
  bars: readonly CallBar[],
  onSelect: (moment: number) => void,
): HTMLElement {
  const points = bars.flatMap(({ begin, end }) => [begin, end ?? []].flat());
  points.sort((a, b) => a - b);
  const columnOf = (moment?: number): number =>
    2 + (moment === undefined ? points.length : points.indexOf(moment));
  const lines = new Map(bars.map(({ line, node }) => [line, node]));
  const lanes = [...lines].flatMap(([line, node]) => [
    place(html('b', {}, node), line, 1),
    place(html('hr'), line, 2, -1),
  ]);
  const calls = bars.map(({ line, text, begin, end }) => {
    const look = end === points.at(-1) ? ' last' : '';
    const bar = button(text, () => onSelect(end ?? begin), {
      class: `bar${look}${end === undefined ? ' open' : ''}`,
      title:
        end === undefined ? 'This call’s outcome is unknown: it may take effect at any time' : text,
    });
    return place(bar, line, columnOf(begin), columnOf(end) + 1);
  });
  const times = points.map((moment) => {
    const { at = 0, type } = moments[moment]?.event ?? {};
    const attributes = { class: `time ${type}`, 'data-moment': moment };
    const time = button(formatTime(at), () => onSelect(moment), attributes);
    return place(time, lines.size, columnOf(moment));
  });
  const key = place(html('span', {}, 'ms'), lines.size, 1);
  const label = 'Each bar spans one call, from its start to its return';
  const attributes = { class: 'bars', role: 'group', 'aria-label': label, title: label };
  const grid = html('div', attributes, ...lanes, ...calls, key, ...times);
  grid.style.gridTemplateColumns = `max-content repeat(${points.length}, auto) 14px`;
  return grid;
}
