import { findEngine, type FigureEngine, type FigurePlay } from '../run/figure-engine.ts';
import { findRecording, recordingFile } from '../run/recordings.ts';
import { isChanged, type RunChanges } from '../run/run-changes.ts';
import type { FigureRun } from '../run/run-play.ts';
import { loadPart } from './load-part.ts';

export async function loadEngine(lab: string): Promise<FigureEngine> {
  if (!findEngine(lab)) await loadPart(`engine-${lab}.js`);
  const engine = findEngine(lab);
  if (!engine) throw new Error(`the figure script for ${lab} is not loaded`);
  return engine;
}

/** Loads a play's recording, or simulates the run if it is modified or wasn't recorded. */
export async function runFigure(
  lab: string,
  { id, isRecorded }: FigurePlay,
  changes: RunChanges,
): Promise<FigureRun | undefined> {
  if (!isRecorded || isChanged(changes)) return (await loadEngine(lab)).runPlay(id, changes);
  await loadPart(recordingFile(lab, id));
  return findRecording(lab, id);
}
