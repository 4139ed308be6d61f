import type { FigureEngine } from './figure-engine.ts';
import { runExperiment } from './run-experiment.ts';
import { canRunPlay, runPlay, type FigureLab } from './run-play.ts';

export const createEngine = (lab: FigureLab): FigureEngine => ({
  async runPlay(id, changes) {
    const play = lab.plays.find((one) => one.id === id);
    return play && canRunPlay(lab, play) ? runPlay(lab, play, changes) : undefined;
  },
  measure(id, dial) {
    const experiment = lab.experiments.find((one) => one.id === id);
    if (!experiment) throw new Error(`there is no experiment ${id}`);
    return runExperiment(lab, experiment, dial);
  },
});
