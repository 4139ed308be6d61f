import { runOnce } from '../../../engine/run/run.ts';
import {
  assertExperimentPassed,
  createExperimentScenario,
  type Experiment,
} from '../../../kit/plays.ts';
import type { FigureLab } from './run-play.ts';

/** The heading of an experiment, and its rows. */
export type MeasuredRows = readonly (readonly string[])[];

/** Measures in the page what `npm run play` prints, or the same with the dial elsewhere. */
export function runExperiment(
  { kit, findProgram }: FigureLab,
  experiment: Experiment,
  dial?: number,
): Promise<MeasuredRows> {
  const program = findProgram('reference');
  if (!program) throw new Error(`there is no program for ${experiment.id}`);
  return experiment.measure(async (run) => {
    const scenario = createExperimentScenario(experiment, run);
    const outcome = await runOnce({ kit, scenario, program, seed: experiment.id });
    assertExperimentPassed(experiment, outcome);
  }, dial);
}

export type Curve = { readonly name: string; readonly values: readonly number[] };

/** The columns that a chart shows, as numbers: the first is what they are drawn over. */
export const findCurves = (
  [heading = [], ...rows]: MeasuredRows,
  names: readonly string[],
): readonly Curve[] =>
  [heading[0] ?? '', ...names].map((name) => ({
    name,
    values: rows.map((row) => Number(row[heading.indexOf(name)])),
  }));
