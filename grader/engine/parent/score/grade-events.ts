import type { Grade } from './grade-result.ts';
import type { GradedScenario } from './score.ts';
import type { RecheckedFailure } from './saved-failure.ts';

/** A progress event emitted while a submission is graded. */
export type GradeEvent =
  /** Saved failures from earlier grading runs have been replayed. */
  | { readonly type: 'rechecked'; readonly failures: readonly RecheckedFailure[] }
  /** Progress within a scenario. `done` is the number of finished seeds, and `of` is the total. */
  | { readonly type: 'progress'; readonly id: string; readonly done: number; readonly of: number }
  /**
   * A scenario has a verdict. Scenarios finish in any order. `mayBeUnwritten` marks a failure that
   * isn't worth announcing, because its step may not have been started.
   */
  | { readonly type: 'verdict'; readonly row: GradedScenario; readonly mayBeUnwritten?: true }
  /** The next row of the report, in the manifest's order. */
  | { readonly type: 'row'; readonly row: GradedScenario }
  /**
   * The first failure so far has been explained. `grade` is provisional: it lists the unfinished
   * scenarios as passing. If `isPreview` is set, a shrunk run follows, perhaps of another scenario.
   */
  | { readonly type: 'explained'; readonly grade: Grade; readonly isPreview?: true }
  /** Progress in shrinking failing runs. `done` is the number finished, and `of` is the total. */
  | { readonly type: 'shrunk'; readonly done: number; readonly of: number };
