import type { Experiment, Play } from '../../../kit/plays.ts';
import type { MeasuredRows } from './run-experiment.ts';
import type { RunChanges } from './run-changes.ts';
import type { FigureRun } from './run-play.ts';

/** A notice that replaces the answer if the student has edited the play's files. */
export type PlayEdits = { readonly edits?: string | undefined };

/** The serializable fields of a play, which a page can show without running it. */
export type FigurePlay = Omit<Play, 'isDecisive' | 'isOfLaterStep' | 'focus' | 'scenario'> &
  PlayEdits & {
    /**
     * Whether the default run was recorded at build time. If it was, the engine isn't needed until
     * the reader modifies the run.
     */
    readonly isRecorded: boolean;
  };
export type FigureExperiment = Omit<Experiment, 'measure'> & PlayEdits;

/** Simulates a lab's figures. Its script includes the harness and programs, so it's lazy-loaded. */
export type FigureEngine = {
  /** Resolves to undefined if the play has no program. Rejects if an error in its code stops it. */
  runPlay(play: string, changes: RunChanges): Promise<FigureRun | undefined>;
  measure(experiment: string, dial?: number): Promise<MeasuredRows>;
};

/** The scripts share engines through a global, because ES modules don't load from `file:` URLs. */
const shared = globalThis as { figureEngines?: Map<string, FigureEngine> };

export const findEngine = (lab: string): FigureEngine | undefined => shared.figureEngines?.get(lab);

export function addEngine(lab: string, engine: FigureEngine): void {
  shared.figureEngines ??= new Map();
  shared.figureEngines.set(lab, engine);
}
