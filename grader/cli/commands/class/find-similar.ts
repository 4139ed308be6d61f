import { formatCommand } from '../../../course/format-command.ts';
import { readSingleName } from '../../args/args.ts';
import { detectStyle } from '../../../formats/text/terminal-style.ts';
import { UsageError } from '../../../util/usage-error.ts';
import type { GradeTarget } from '../../../kit/manifest.ts';
import { comparePair, type Behaviors, type SimilarPair } from '../../../class/similar/behavior.ts';
import { listClass } from '../../../class/people/class-list.ts';
import { Decisions } from '../../../class/people/decisions.ts';
import { findOwners } from '../../../class/people/find-owners.ts';
import { findDownload, readClass, readSettings, readTargets } from './read-class-args.ts';
import { createObserver } from '../../../class/similar/observe-behavior.ts';
import { createProgressBar } from './progress-bar.ts';
import { createPrinter } from '../../terminal/printer.ts';
import type { Flags } from '../../declarations/index.ts';

/** The course's own programs are compared too, because students can read them. */
const SOLUTION = 'the solution';
const ANSWERS = 'the worked answers';

/** A pair is reported if at least this fraction of scenarios match (docs/instructors/class.md). */
const MIN_SHARE = 0.5;

const shareOf = ({ same, compared }: SimilarPair): number => same.length / Math.max(1, compared);

const rankPairs = (pairs: readonly SimilarPair[]): SimilarPair[] =>
  pairs
    .filter((pair) => pair.same.length > 0 && shareOf(pair) >= MIN_SHARE)
    .toSorted((a, b) => shareOf(b) - shareOf(a) || b.compared - a.compared);

type Observed = readonly [name: string, behaviors: Behaviors];

/**
 * Returns the pairs that behave identically in at least half the scenarios, most similar first.
 * @param answers the worked answers' programs. A submission is paired only with the closest one.
 */
export function findSimilarPairs(
  submissions: readonly Observed[],
  solution: Behaviors,
  answers: readonly Behaviors[],
): SimilarPair[] {
  const all: Observed[] = [[SOLUTION, solution], ...submissions];
  const pairs = all.flatMap((one, i) => all.slice(i + 1).map((other) => comparePair(one, other)));
  const copies = submissions.flatMap((submission) =>
    rankPairs(answers.map((answer) => comparePair([ANSWERS, answer], submission))).slice(0, 1),
  );
  return rankPairs([...pairs, ...copies]);
}

/** Groups pairs that share a submission, so that five copies show as one group, not ten pairs. */
export function groupPairs(pairs: readonly SimilarPair[]): SimilarPair[][] {
  const groups: SimilarPair[][] = [];
  for (const pair of pairs) {
    const isLinked = ({ one, other }: SimilarPair): boolean =>
      [one, other].some((name) => name === pair.one || name === pair.other);
    const linked = groups.filter((group) => group.some(isLinked));
    const [first, ...others] = linked;
    if (!first) groups.push([pair]);
    else first.push(...others.flatMap((group) => group.splice(0)), pair);
  }
  return groups.filter((group) => group.length > 0);
}

/** Formats a pair as one line, and a larger group as a summary followed by a line per pair. */
export function describeGroup(group: readonly SimilarPair[]): string[] {
  const names = [...new Set(group.flatMap(({ one, other }) => [one, other]))];
  const who = `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
  const [pair] = group;
  if (pair && group.length === 1)
    return [`${who}: the same messages in ${pair.same.length} of ${pair.compared} scenarios`];
  const shares = group.map((one) => Math.floor(100 * shareOf(one)));
  const least = Math.min(...shares);
  const most = Math.max(...shares);
  const range = least === most ? `${most}%` : `${least} to ${most}%`;
  const pairs = group.toSorted((a, b) => shareOf(b) - shareOf(a));
  return [
    `${who}: each pair below sends the same messages in ${range} of the scenarios`,
    ...pairs.flatMap((one) => describeGroup([one])).map((line) => `    ${line}`),
  ];
}

/** Reads the lab or part to compare. @throws UsageError */
function readTarget(words: readonly string[], flags: Flags<'class'>): GradeTarget {
  const name = readSingleName('class', words, []);
  const [target] = readTargets(name === undefined ? [] : [name], flags);
  if (!target || (words.length === 0 && flags.only === undefined))
    throw new UsageError(`Specify a lab: ${formatCommand('class similar SUBMISSIONS/ lab1')}`);
  if (target.pieces) throw new UsageError('Specify a lab or a single part, such as lab3a.');
  return target;
}

/** Lists the submissions that contain the target's lab, sorted by student. @throws UsageError */
async function readSubmissions(download: string, target: GradeTarget) {
  const { lab } = target;
  const { found } = await readClass(download, [target]);
  const owners = findOwners(undefined, found.attempts, new Decisions(''));
  return listClass(found, [lab], owners)
    .submissions.filter(({ labs }) => labs[lab.id])
    .toSorted((a, b) => (a.student < b.student ? -1 : 1));
}

const describeResult = (pairCount: number, submissionCount: number): string =>
  pairCount > 0
    ? 'Read the code before drawing conclusions: correct programs can behave alike.'
    : `No two of the ${submissionCount} submissions behave alike in at least half of the ` +
      'scenarios.';

/** `npm run class similar SUBMISSIONS/ lab1`: finds submissions that behave alike. */
export async function similarCommand(
  words: readonly string[],
  flags: Flags<'class'>,
): Promise<number> {
  const [folder, ...rest] = words;
  const download = findDownload(folder);
  const target = readTarget(rest, flags);
  const submissions = await readSubmissions(download, target);

  const style = detectStyle();
  const print = createPrinter(style);
  const showProgress = createProgressBar(style);
  const observer = await createObserver(target, { ...readSettings(flags), jobs: flags.jobs });
  try {
    const observed: Observed[] = [];
    for (const [i, submission] of submissions.entries()) {
      observed.push([submission.student, await observer.observeSubmission(submission)]);
      showProgress(i + 1, submissions.length, submission.student);
    }

    const solution = await observer.observeSolution();
    if (solution.size === 0) print('Skipped the solution, which is missing or unreadable.');
    const unread = observed.filter(([, behaviors]) => behaviors.size === 0).map(([name]) => name);
    if (unread.length > 0) print(`Skipped these unreadable submissions: ${unread.join(', ')}`);

    const pairs = findSimilarPairs(observed, solution, await observer.observeAnswers());
    print(...groupPairs(pairs).flatMap(describeGroup));
    print(describeResult(pairs.length, submissions.length));
    return 0;
  } finally {
    observer.end();
  }
}
