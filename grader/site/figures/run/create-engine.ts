import { NO_THROW } from '../../../kit/monitor.ts';
import type { FigureEngine } from './figure-engine.ts';
import { NO_CHANGES } from './run-changes.ts';
import { runExperiment } from './run-experiment.ts';
import { canRunPlay, runPlay, type FigureLab, type FigureRun } from './run-play.ts';

/** Returns the error of a play whose script failed, or whose node threw before the answer. */
function findError({ outcome: { error, violation }, decisive }: FigureRun): string | undefined {
  return error ?? (violation?.rule === NO_THROW && decisive < 0 ? violation.text : undefined);
}

export const createEngine = (lab: FigureLab): FigureEngine => ({
  async runPlay(id, changes) {
    const play = lab.plays.find((one) => one.id === id);
    if (!play || !canRunPlay(lab, play)) return undefined;
    const run = await runPlay(lab, play, changes);
    // A reader's changes can upset a play that has nothing wrong with it, so try without them.
    const error = findError(run) && findError(await runPlay(lab, play, NO_CHANGES));
    if (error === undefined) return run;
    throw new Error(`${error}. To see where, run: npm run play ${lab.id} -- --story ${id}`);
  },
  measure(id, dial) {
    const experiment = lab.experiments.find((one) => one.id === id);
    if (!experiment) throw new Error(`there is no experiment ${id}`);
    return runExperiment(lab, experiment, dial);
  },
});
