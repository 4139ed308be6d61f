import { appendFlag } from '../../../course/format-command.ts';
import type { Visibility, SuiteManifest } from '../../../kit/suite.ts';
import { explainNotGraded } from './not-graded.ts';
import type { PartScore, GradedScenario } from './score.ts';
import { hasFailed } from './part-state.ts';
import type { Grade } from './grade-result.ts';

export type HidingSuite = { readonly manifest: Pick<SuiteManifest, 'shows' | 'showsFor'> };

/** How much of a scenario students see: `everything`, `claim` (title and verdict) or `nothing`. */
export const visibilityOf = ({ manifest }: HidingSuite, id: string): Visibility =>
  (Object.hasOwn(manifest.showsFor, id) && manifest.showsFor[id]) || manifest.shows;

/** Removes the replay commands, which need a suite, a salt or a folder that students don't have. */
export function withoutReplay({ printsReplay: _prints, ...row }: GradedScenario): GradedScenario {
  if (!row.failure) return row;
  const { replay: _, ...failure } = row.failure;
  if (!failure.onReference) return { ...row, failure };
  const { command: _command, ...onReference } = failure.onReference;
  return { ...row, failure: { ...failure, onReference } };
}

/** Applies `change` to the failures on the student's earlier labs. It may also remove them. */
export const mapOwnFailures = (
  { fallbacks }: Grade,
  change: (row: GradedScenario) => GradedScenario | undefined,
): Pick<Grade, 'fallbacks'> =>
  fallbacks
    ? {
        fallbacks: fallbacks.map(({ culprit, ...fallback }) => {
          const ownFailure = fallback.ownFailure && change(fallback.ownFailure);
          return { ...fallback, ownFailure, ...(ownFailure?.failure && { culprit }) };
        }),
      }
    : {};

/** Adds the suite's flag to the replay command, for a user who has the suite. */
export function withSuiteFlag(row: GradedScenario, flag: string): GradedScenario {
  const { failure, printsReplay } = row;
  const addFlag = (command: string): string => appendFlag(command, flag);
  if (flag === '') return row;
  if (printsReplay !== undefined) return { ...row, printsReplay: addFlag(printsReplay) };
  if (failure?.replay === undefined) return row;
  const { replay, onReference } = failure;
  const flagged = onReference?.command !== undefined && {
    onReference: { ...onReference, command: addFlag(onReference.command) },
  };
  return { ...row, failure: { ...failure, replay: addFlag(replay), ...flagged } };
}

/** Hides the failure's details. Uses an allowlist, so new fields are hidden by default. */
function showVerdictOnly(row: GradedScenario): GradedScenario {
  const { id, part, steps, title, note, points, score, verdict, seeds } = row;
  const { digests, unclaimed, isEdited } = row;
  return {
    id,
    part,
    steps,
    title,
    note,
    points,
    score,
    verdict,
    seeds,
    ...(digests !== undefined && { digests }),
    events: 0,
    virtual: 0,
    wall: 0,
    ...(unclaimed && { unclaimed }),
    ...(isEdited !== undefined && { isEdited }),
  };
}

/**
 * Removes from a grade whatever students may not see. Hidden scenarios still count toward the
 * totals, so every reader sees the same score.
 * @param flag the command-line flag that selects the suite, if the reader has the suite
 */
export function hideScenarios(grade: Grade, suite: HidingSuite, flag?: string): Grade {
  const show = (rows: readonly GradedScenario[]): GradedScenario[] =>
    rows.flatMap((row) => {
      const visibility = visibilityOf(suite, row.id);
      if (visibility === 'everything')
        return [flag === undefined ? withoutReplay(row) : withSuiteFlag(row, flag)];
      return visibility === 'claim' ? [showVerdictOnly(row)] : [];
    });
  const rows = show(grade.rows);
  const hidden = grade.rows.length - rows.length;
  const remark = `${hidden} scenario${hidden === 1 ? ' is' : 's are'} hidden but still scored.`;
  const notGraded = explainNotGraded(grade, rows);
  return {
    ...grade,
    ...(notGraded !== undefined && { notGraded }),
    rows,
    ...mapOwnFailures(grade, (row) => show([row])[0]),
    parts: grade.parts.map((score): PartScore => ({
      ...score,
      rows: show(score.rows),
      hasHiddenFailure: score.rows.some(
        (row) => hasFailed(row) && visibilityOf(suite, row.id) === 'nothing',
      ),
    })),
    remarks: [...(grade.remarks ?? []), ...(hidden > 0 ? [remark] : [])],
  };
}
