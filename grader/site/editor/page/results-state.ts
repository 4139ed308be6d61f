import type { Files } from '../editor-data.ts';
import type { PageResult } from '../grading/page-grade.ts';

/** A grading result, the code that was graded, and that code's hash. */
export type Graded = {
  readonly result: PageResult;
  readonly files: Files;
  readonly codeHash: string;
};

/** What the results pane is doing. `report` is the result that it shows. */
export type ResultsState =
  /** Nothing has been graded yet, or the grader failed. */
  | { readonly kind: 'empty'; readonly report?: undefined }
  /** A grade or its recheck is running. The last report stays until the next one is ready. */
  | {
      readonly kind: 'grading';
      readonly report: Graded | undefined;
      readonly done: Promise<unknown>;
    }
  | { readonly kind: 'graded'; readonly report: Graded }
  /** Extended testing has ended, and its result is in a box above the report. */
  | { readonly kind: 'searched'; readonly report: Graded; readonly finding: Graded };

/** The state in which nothing is running, and the pane shows only `report`. */
export const toSettled = (report: Graded | undefined): ResultsState =>
  report ? { kind: 'graded', report } : { kind: 'empty' };

/** Replaces the report. A grade goes on after its first report if earlier steps need a recheck. */
export const withReport = (state: ResultsState, report: Graded | undefined): ResultsState =>
  state.kind === 'grading' ? { ...state, report } : toSettled(report);

/** Lists the results that the pane shows, from top to bottom. */
export const listShown = (state: ResultsState): Graded[] =>
  state.kind === 'searched' ? [state.finding, state.report] : state.report ? [state.report] : [];
