/** Migrates progress from the first release, which saved reports but no step or part records. */
import { stepProgress } from '../../engine/parent/score/score.ts';
import { readLastReport, saveBestScore } from './grade-reports.ts';
import { readStepRecord, saveStepStates } from './step-record.ts';
import { takeNotices } from './stored-file.ts';
import type { Lab } from '../../kit/manifest.ts';

function recordProgress(lab: Lab): void {
  const report = readLastReport(lab);
  if (!report || Object.hasOwn(report, 'course')) return; // Only later releases write `course`.
  const { scenarios, parts } = report;
  // Ignore reports with only one scenario or one seed, which can't prove that a step is complete.
  if (scenarios.length < 2 || scenarios.every(({ seeds }) => seeds.asked < 2)) return;
  const complete = stepProgress(lab, scenarios).filter(({ done }) => done);
  if (readStepRecord(lab.id).size === 0)
    saveStepStates(lab.id, new Map(complete.map(({ step }) => [step, 'complete'])));
  for (const { part, score } of parts) saveBestScore(lab.id + part, score);
}

/** Copies progress from first-release reports into the records, before grading overwrites them. */
export function recordFirstReleaseProgress(labs: readonly Lab[]): void {
  try {
    labs.forEach(recordProgress);
  } catch {
    // Grading will report that .grades isn't writable.
  }
  // Discard the warnings: a command should warn only about the files that it uses.
  takeNotices();
}
