import type { TimelineLabels } from '#harness';
import type { RunModel } from '../run/run-model.ts';
import type { DiagramLayout } from './layout.ts';
import type { Shape } from './shapes.ts';

/** The input to the drawing functions. */
export type Drawing = {
  readonly run: RunModel;
  readonly labels: TimelineLabels;
  readonly layout: DiagramLayout;
};

/** The parts of a diagram that can change without redrawing its rows. */
export type Highlights = {
  readonly selectedRow: number;
  /** The rows that prove the violation. */
  readonly proofRows: ReadonlySet<number>;
  /** One flag per event, where 0 means faded. Undefined unless the causal past is being shown. */
  readonly past: Uint8Array | undefined;
};

/** The size of the palette. Color keys, such as Raft terms, cycle through it. */
const HUE_COUNT = 6;

export const hueClass = (key: number | undefined): string =>
  key === undefined ? '' : ` hue${((key % HUE_COUNT) + HUE_COUNT) % HUE_COUNT}`;

export const colorClass = ({ run }: Drawing, moment: number): string =>
  hueClass(run.colors[moment]);

/** Tags a shape with its event's index so it can be faded. Events with no node aren't tagged. */
export function markMoment({ run }: Drawing, moment: number, shape: Shape): Shape {
  const event = run.moments[moment]?.event;
  if (!event || !('node' in event || 'from' in event)) return shape;
  return { ...shape, attributes: { ...shape.attributes, 'data-moment': moment } };
}
