/** Tells the reader which parts were scored on the reference solution, and why. */
import type { Lab } from '../../kit/manifest.ts';
import { joinNames } from '../../kit/values.ts';
import { groupBy } from '../base/group-by.ts';
import { formatLabNames } from '../programs/base-names.ts';
import type { Grade, PartOnFallback } from './grade-result.ts';
import type { GradedScenario } from './score.ts';

/** A paragraph. A report prints the command that follows it without wrapping it. */
export type Substitution = { readonly text: string; readonly replay?: string | undefined };

function describeFailure({ id, verdict, failure }: GradedScenario): string {
  if (!failure) return `${id}.`; // A suite hides its details.
  const { violation, text = 'There is no result.', places, step } = failure;
  const where = places[0] ? ` (${places[0].file}:${places[0].line})` : '';
  if (verdict === 'not-started') return `${id}, which reaches a todo of step ${step}${where}.`;
  return violation
    ? `${id}, which breaks ${violation.rule}${where}: ${violation.text}`
    : `${id}${where}: ${text}`;
}

function describeGroup(
  lab: Lab,
  group: readonly [PartOnFallback, ...PartOnFallback[]],
): Substitution {
  const names = formatLabNames(group[0].replacedLabs);
  const ids = group.map(({ part }) => part);
  const [subject, verb] = ids.length === 1 ? ['Part', 'scores'] : ['Parts', 'score'];
  const outcome =
    `${subject} ${joinNames(ids)} ${verb} more on the reference ${names} than on yours, ` +
    'so those results count.';

  const { ownFailure, culprit } = group.find((one) => one.ownFailure) ?? {};
  if (!ownFailure) return { text: outcome };
  const failure = `On your own code, the first failure is ${describeFailure(ownFailure)}`;
  const advice =
    culprit === undefined
      ? `The cause may be in your ${formatLabNames([lab.id])} or in an earlier lab.`
      : `That is a rule of ${formatLabNames([culprit])}, so look for the bug there.`;
  return {
    text: [outcome, failure, advice].join(' '),
    replay: ownFailure.failure?.homeReplay ?? ownFailure.failure?.replay,
  };
}

export function listSubstitutions({
  lab,
  substitutions = [],
  fallbacks = [],
}: Grade): Substitution[] {
  const groups = groupBy(fallbacks, ({ replacedLabs }) => replacedLabs.join());
  return [
    ...substitutions.map((text) => ({ text })),
    ...[...groups.values()].map((group) => describeGroup(lab, group)),
  ];
}

/** Returns one string for each substitution, for reports that don't wrap lines. */
export const describeSubstitutions = (grade: Grade): string[] =>
  listSubstitutions(grade).map(({ text, replay }) =>
    replay === undefined ? text : `${text} To replay it: ${replay}`,
  );
