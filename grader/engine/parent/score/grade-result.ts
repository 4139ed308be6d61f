import type { Lab } from '../../../kit/manifest.ts';
import type { SourceError } from '../../../util/source-error.ts';
import type { DependencySource } from '../submission/base-names.ts';
import type { PartScore, GradedScenario } from './score.ts';
import type { OpenTestResult } from '../../protocol/open-test-result.ts';

/** A part that scored more with the reference solution in place of some of the student's labs. */
export type PartOnFallback = {
  readonly part: string;
  readonly replacedLabs: readonly string[];
  /** The first scenario that passes there, but not on the student's labs. A suite may hide it. */
  readonly ownFailure?: GradedScenario | undefined;
  /** The ID of the earlier lab that is to blame, if `ownFailure` violates one of its rules. */
  readonly culprit?: string | undefined;
};

/** The result of grading one submission. */
export type Grade = {
  readonly lab: Lab;
  readonly rows: readonly GradedScenario[];
  readonly parts: readonly PartScore[];
  /** The build errors that prevented the submission from running. */
  readonly buildErrors?: readonly string[];
  /** The first of the `buildErrors`, with their source lines. */
  readonly sourceErrors?: readonly SourceError[];
  /** Grading was interrupted, so some rows are missing. */
  readonly stopped?: true;
  /** The scenarios that have no row because the program kept hanging. See `stopsAtHangs`. */
  readonly unfinished?: readonly Pick<GradedScenario, 'id' | 'part'>[];
  /** Why the grade is invalid, if the reason isn't evident from `rows`. See `explainNotGraded`. */
  readonly notGraded?: string;
  /** The time budget reduced the number of seeds. */
  readonly seedsCut?: true;
  readonly hasCachedResults?: true;
  /** The `--base` option, which selects the implementation of the labs that this lab depends on. */
  readonly base?: DependencySource;
  /** Whether `base` sets aside earlier labs that the student has worked on. */
  readonly isBaseForced?: true;
  /** Why the reference solution replaced the student's code for a lab that this one depends on. */
  readonly substitutions?: readonly string[];
  readonly fallbacks?: readonly PartOnFallback[];
  /** A host died in some run, on any base. The cause may be an overloaded machine. */
  readonly hasEngineCrash?: true;
  /** The skeleton files that the student has deleted or emptied. */
  readonly removedFiles?: readonly string[];
  /**
   * Results of the visible unit tests, up to the failing step. Only the first part with a failing
   * test is included.
   */
  readonly openTests?: { readonly part: string; readonly results: readonly OpenTestResult[] };
  /**
   * In a practice run, the next step if it hasn't been started. The failures then aren't explained.
   * See `omitUnstartedFailures`.
   */
  readonly unstartedStep?: string;
  /** The failures that `rows` shows as `not-started`, because of `unstartedStep`. */
  readonly omitted?: Pick<PartScore, 'rows' | 'hasHiddenFailure'>;
  readonly remarks?: readonly string[]; // Warnings, such as about missing or replaced files.
};
