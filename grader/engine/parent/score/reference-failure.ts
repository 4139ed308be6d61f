/**
 * The student's earlier labs win a tie with the reference. A failure that they cause could then
 * hide a second bug, which is what costs the points on the reference.
 */
import { formatCommand } from '../../../course/format-command.ts';
import { NO_THROW } from '../../../kit/monitor.ts';
import { escapeControlChars } from '../../../util/escape-control-chars.ts';
import { formatLabNames } from '../submission/base-names.ts';
import { hasFailed, isPassed } from './part-state.ts';
import type { GradedScenario } from './score.ts';

export type Comparison = {
  readonly lab: string;
  /** The IDs of the earlier labs for which the failing run used the student's code. */
  readonly lower: readonly string[];
  /** The flags that select the submission on the reference. */
  readonly flags: readonly string[];
};

function formatPlace({ failure }: GradedScenario): string {
  const [place] = failure?.places ?? [];
  return place ? ` at ${place.file}:${place.line}` : '';
}

/** Says how a scenario failed. Two failures that this can't tell apart count as the same. */
function summarizeFailure(row: GradedScenario): string {
  const { violation, step } = row.failure ?? {};
  if (violation?.rule === NO_THROW) return `an exception${formatPlace(row)}`;
  if (violation) return `it breaks ${violation.rule}`;
  if (row.verdict === 'hung') return `it hangs${formatPlace(row)}`;
  if (row.verdict === 'not-started') return `it reaches a todo of step ${step}`;
  if (row.verdict === 'vacuous') return 'it never reaches the situation to test';
  return row.verdict === 'nondeterministic' ? 'its runs differ' : "the program doesn't load";
}

/** Notes in `row` whether the same scenario failed differently in `onReference`. */
export function addReferenceFailure(
  row: GradedScenario,
  onReference: GradedScenario | undefined,
  { lab, lower, flags }: Comparison,
): GradedScenario {
  if (!row.failure || !hasFailed(row) || row.verdict === 'broken') return row;
  if (!onReference || isPassed(onReference) || onReference.verdict === 'broken') return row;

  const { onReference: _outdated, ...failure } = row.failure;
  const summary = summarizeFailure(onReference);
  if (summary === summarizeFailure(row)) return { ...row, failure };

  const earlier = formatLabNames(lower);
  const text =
    `Your ${formatLabNames([lab])} also fails this scenario on the reference ${earlier}, ` +
    `in a different way: ${summary}.`;
  const command = escapeControlChars(formatCommand(`grade ${row.id}`, flags.join(' ')));
  const { verdict } = onReference;
  const homeReplay = onReference.failure?.homeReplay;
  const different = { verdict, text, command, ...(homeReplay !== undefined && { homeReplay }) };
  return { ...row, failure: { ...failure, onReference: different } };
}
