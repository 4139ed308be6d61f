import { finishGrade, grade } from '../../../engine/parent/grade.ts';
import { sumScores } from '../../../engine/parent/score/score.ts';
import type { Lab } from '../../../labs/index.ts';

export type GradeBench = Readonly<Record<'seconds' | 'score' | 'of' | 'events', number>>;

/** Measures the wall-clock time to grade a whole lab. */
export async function timeGrade(lab: Lab, entry: string): Promise<GradeBench> {
  const started = performance.now();
  const { parts, rows } = await finishGrade(grade({ target: { lab }, entry }));
  const events = rows.reduce((sum, row) => sum + row.events, 0);
  return { ...sumScores(parts), events, seconds: (performance.now() - started) / 1000 };
}
