import { runOnce } from '../../../engine/run/run.ts';
import {
  assertExperimentPassed,
  createExperimentScenario,
  type Experiment,
} from '../../../kit/plays.ts';
import type { FigureLab } from './run-play.ts';

/** An experiment's result table. The first row is the header. */
export type MeasuredRows = readonly (readonly string[])[];

/** Runs an experiment in the browser, like `npm run play`. `dial` overrides its parameter. */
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

/** Extracts numeric series for a chart: the first column (the x-axis), then the named columns. */
export const findCurves = (
  [heading = [], ...rows]: MeasuredRows,
  names: readonly string[],
): readonly Curve[] =>
  [heading[0] ?? '', ...names].map((name) => ({
    name,
    values: rows.map((row) => Number(row[heading.indexOf(name)])),
  }));
