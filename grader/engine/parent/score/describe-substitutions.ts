/** Tells the reader which parts were scored on the reference solution, and why. */
import type { Lab } from '../../../kit/manifest.ts';
import { NO_THROW } from '../../../kit/monitor.ts';
import { joinNames } from '../../../kit/values.ts';
import { groupBy } from '../../../util/group-by.ts';
import { formatLabNames } from '../submission/base-names.ts';
import type { Grade, PartOnFallback } from './grade-result.ts';
import type { GradedScenario } from './score.ts';

/** A paragraph. A report prints the command that follows it without wrapping it. */
export type Substitution = { readonly text: string; readonly replay?: string | undefined };

type Group = readonly [PartOnFallback, ...PartOnFallback[]];

/** Adds a period, unless the text already ends like a sentence. */
const endSentence = (text: string): string => (/[.!?]$/.test(text) ? text : `${text}.`);

function describeFailure({ id, verdict, failure }: GradedScenario): string {
  if (!failure) return id; // A suite hides its details.
  const { violation, text = 'There is no result.', places, step } = failure;
  const where = places[0] ? ` (${places[0].file}:${places[0].line})` : '';
  if (verdict === 'not-started') return `${id}, which reaches a todo of step ${step}${where}`;
  return violation
    ? `${id}, which breaks ${violation.rule}${where}: ${violation.text}`
    : `${id}${where}: ${text}`;
}

/** Says where to look for the cause of a failure on the student's own earlier labs. */
function suggestLab(lab: Lab, { failure }: GradedScenario, culprit: string | undefined): string {
  if (culprit !== undefined)
    return `That is a rule of ${formatLabNames([culprit])}, so look for the bug there.`;

  const file = failure?.violation?.rule === NO_THROW ? failure.places[0]?.file : undefined;
  const folder = file?.split('/').at(-2);
  const thrower = lab.lower.find((earlier) => earlier.folder === folder);
  return thrower
    ? `The line that threw is in your ${formatLabNames([thrower.id])}. Start there.`
    : `The cause may be in your ${formatLabNames([lab.id])} or in an earlier lab.`;
}

const nameParts = (group: Group): string =>
  `${group.length === 1 ? 'Part' : 'Parts'} ${joinNames(group.map(({ part }) => part))}`;

const nameReference = ([{ replacedLabs }]: Group): string =>
  `the reference ${formatLabNames(replacedLabs)}`;

function describeGroup(lab: Lab, group: Group): Substitution {
  const outcome =
    `${nameParts(group)} ${group.length === 1 ? 'scores' : 'score'} more on ` +
    `${nameReference(group)} than on yours, so those results count.`;

  const { ownFailure, culprit } = group.find((one) => one.ownFailure) ?? {};
  if (!ownFailure) return { text: outcome };
  const failure = `On your own code, the first failure is ${describeFailure(ownFailure)}`;
  return {
    text: [outcome, endSentence(failure), suggestLab(lab, ownFailure, culprit)].join(' '),
    replay: ownFailure.failure?.homeReplay ?? ownFailure.failure?.replay,
  };
}

/** Groups the parts that were scored on the same base. */
const listGroups = ({ fallbacks = [] }: Grade): Group[] => [
  ...groupBy(fallbacks, ({ replacedLabs }) => replacedLabs.join()).values(),
];

export const listSubstitutions = (grade: Grade): Substitution[] => [
  ...(grade.substitutions ?? []).map((text) => ({ text })),
  ...listGroups(grade).map((group) => describeGroup(grade.lab, group)),
];

/** Like `describeSubstitutions`, but for an instructor's table, which needs no debugging advice. */
export const summarizeSubstitutions = (grade: Grade): string[] => [
  ...(grade.substitutions ?? []),
  ...listGroups(grade).map((group) => `${nameParts(group)} ran on ${nameReference(group)}.`),
];

/** Returns one string for each substitution, for reports that don't wrap lines. */
export const describeSubstitutions = (grade: Grade): string[] =>
  listSubstitutions(grade).map(({ text, replay }) =>
    replay === undefined ? text : `${text} To replay it: ${replay}`,
  );
