/**
 * Plots two of a scenario's costs for the student's code, along with the reference solution's costs
 * and the limits.
 */
import { readCostRecord } from '../practice/saved/cost-record.ts';
import { readSuite } from '../engine/parent/scenarios/suite.ts';
import { formatCostTitle, formatCostValue, type Cost, type Measurements } from '../kit/costs.ts';
import type { Lab } from '../labs/index.ts';
import { html, type Html } from './html.ts';

export type CostPlot = {
  readonly scenario: string;
  readonly x: Cost;
  readonly y: Cost;
  /** The costs of the student's passing versions, oldest first. */
  readonly own: readonly Point[];
};

type Point = readonly [x: number, y: number];

const [WIDTH, HEIGHT] = [480, 280];
const [LEFT, RIGHT, TOP, BOTTOM] = [64, WIDTH - 24, 16, HEIGHT - 44];

/** Loads the data for the plot that the lab's manifest defines, if any. */
export async function readCostPlot(lab: Lab): Promise<CostPlot | undefined> {
  const { plot } = lab;
  if (!plot) return undefined;
  const costs = (await readSuite(lab)).find(({ id }) => id === plot.scenario)?.scenario.costs;
  const [x, y] = [costs?.[plot.x], costs?.[plot.y]];
  const toPoint = ({ [plot.x]: across, [plot.y]: up }: Measurements): Point[] =>
    across === undefined || up === undefined ? [] : [[across, up]];
  const own = readCostRecord(lab.id).get(plot.scenario)?.flatMap(toPoint) ?? [];
  return x && y && { scenario: plot.scenario, x, y, own };
}

/** Chooses round axis ticks from 0 to a little past the largest value. */
function chooseTicks(values: readonly (number | undefined)[]): number[] {
  const end = 1.1 * values.reduce<number>((most, value) => Math.max(most, value ?? 0), 1);
  const power = 10 ** Math.floor(Math.log10(end / 5));
  const step = [1, 2, 5, 10].map((n) => n * power).find((one) => end / one <= 5) ?? end;
  return Array.from({ length: Math.ceil(end / step) + 1 }, (_, i) => i * step);
}

const createScale =
  (ticks: readonly number[], from: number, to: number) =>
  (value: number): number =>
    Math.round(from + ((to - from) * value) / (ticks.at(-1) ?? 1));

function describePlot({ scenario, x, y, own }: CostPlot): string {
  const describe = ([across, up]: Point): string =>
    `${formatCostTitle(x)} ${formatCostValue(across)}, ` +
    `${formatCostTitle(y)} ${formatCostValue(up)}`;
  const latest = own.at(-1);
  return [
    `Costs in ${scenario}. Your program must stay within the shaded area.`,
    ...(x.reference === undefined || y.reference === undefined
      ? []
      : [`Reference solution: ${describe([x.reference, y.reference])}.`]),
    latest
      ? `Your latest passing version: ${describe(latest)}. Hollow dots are earlier versions.`
      : 'Each passing version of your code adds a dot.',
  ].join(' ');
}

export function renderCostPlot(plot: CostPlot): Html {
  const { x, y, own } = plot;
  const xTicks = chooseTicks([x.limit, x.reference, ...own.map(([across]) => across)]);
  const yTicks = chooseTicks([y.limit, y.reference, ...own.map(([, up]) => up)]);
  const [toX, toY] = [createScale(xTicks, LEFT, RIGHT), createScale(yTicks, BOTTOM, TOP)];
  const right = x.limit === undefined ? RIGHT : toX(x.limit);
  const top = y.limit === undefined ? TOP : toY(y.limit);
  const text = (kind: string, left: number, down: number, words: string): Html =>
    html`<text class="${kind}" x="${left}" y="${down}">${words}</text>`;
  const dot = (kind: string, [across, up]: Point): Html =>
    html`<circle class="${kind}" cx="${toX(across)}" cy="${toY(up)}" r="5" />`;
  // `shift` puts one label above its dot and the other below, since the dots may coincide.
  const name = (kind: string, point: Point, words: string, shift: number): Html[] => [
    dot(kind, point),
    text('middle', toX(point[0]), toY(point[1]) + shift, words),
  ];
  const latest = own.at(-1);
  const marks = [
    xTicks.map((tick) => text('middle', toX(tick), BOTTOM + 16, formatCostValue(tick))),
    yTicks.map((tick) => text('end', LEFT - 6, toY(tick) + 4, formatCostValue(tick))),
    text('middle', (LEFT + RIGHT) / 2, HEIGHT - 6, formatCostTitle(x)),
    text('middle upright', -(TOP + BOTTOM) / 2, 12, formatCostTitle(y)),
    own.slice(0, -1).map((point) => dot('earlier', point)),
    x.reference === undefined || y.reference === undefined
      ? []
      : name('reference', [x.reference, y.reference], 'reference', 18),
    latest ? name('latest', latest, 'you', -10) : [],
  ];
  return html`<figure class="costs">
    <svg viewBox="0 0 ${WIDTH} ${HEIGHT}" aria-hidden="true">
      <path class="allowed" d="M${LEFT} ${top}H${right}V${BOTTOM}H${LEFT}Z" />
      <path class="axes" d="M${LEFT} ${TOP}V${BOTTOM}H${RIGHT}" />
      ${marks}
    </svg>
    <figcaption>${describePlot(plot)}</figcaption>
  </figure>`;
}
