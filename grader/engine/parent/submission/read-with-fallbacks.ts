/**
 * Reads a submission for grading. A *fallback* is the same submission with the reference solution
 * in place of some or all of the student's earlier labs.
 */
import { existsSync } from 'node:fs';
import type { Lab } from '../../../kit/manifest.ts';
import { GraderFault } from '../../../util/grader-fault.ts';
import type { TaskRunner } from '../pool/host-pool.ts';
import { BundleError, OverloadBundleError } from '../bundle/bundle-submission.ts';
import { solutionEntry } from '../../../course/paths.ts';
import { formatLabNames, isFixedBase, type DependencySource } from './base-names.ts';
import { chooseDependencyPrograms, listStudentLabs } from './dependency-labs.ts';
import { readSubmission, type Program, type Submission } from './submission.ts';
import { DISK } from '../../../util/source-files.ts';

/** Lists the subsets that aren't empty, smallest first. */
const listSubsets = <T>(items: readonly T[]): T[][] =>
  items
    .reduce<T[][]>((sets, item) => [...sets, ...sets.map((set) => [...set, item])], [[]])
    .slice(1)
    .toSorted((a, b) => a.length - b.length);

type Fallback = { readonly replaced: readonly Lab[]; readonly submission: Submission };

/** Returns the fallbacks that build, starting with those that keep the most student code. */
async function readFallbacks(
  replaceable: readonly Lab[],
  read: (replaced: readonly Lab[]) => Promise<Submission | BundleError>,
): Promise<Fallback[]> {
  const fallbacks: Fallback[] = [];
  for (const replaced of listSubsets(replaceable)) {
    const submission = await read(replaced);
    // Skipping this fallback could lower the score, and the cause may be the machine.
    if (submission instanceof OverloadBundleError)
      throw new GraderFault('The bundler crashed or hung. The machine may have been overloaded.');
    if (!(submission instanceof BundleError)) fallbacks.push({ replaced, submission });
  }
  return fallbacks;
}

function explainBuildError({ replaced, submission }: Fallback, error: BundleError): Submission {
  const names = formatLabNames(replaced.map(({ id }) => id));
  const reason =
    `Your program doesn't build with your ${names}, so it ran on the reference ${names}. ` +
    `The first error: ${error.messages[0]}`;
  const describeSubstitutions: Submission['describeSubstitutions'] = (parts) => [
    reason,
    ...submission.describeSubstitutions(parts),
  ];
  return { ...submission, describeSubstitutions };
}

/**
 * Like `readSubmission`, but the result has `bundleFallbacks` unless `base` is fixed. If the
 * submission builds only as a fallback, this returns that fallback.
 */
export async function readWithFallbacks(
  lab: Lab,
  entry: string,
  base: DependencySource | undefined,
  runner: TaskRunner,
  files = DISK,
): Promise<Submission | BundleError> {
  const own = await readSubmission(lab, entry, base, runner, { files });
  const studentLabs = listStudentLabs(lab, chooseDependencyPrograms(lab, entry, base, files));
  const replaceable = studentLabs.filter((dep) => existsSync(solutionEntry(dep)));
  if (isFixedBase(base) || replaceable.length === 0 || own instanceof OverloadBundleError)
    return own;

  let reading: Promise<Fallback[]> | undefined;
  const readOnce = (): Promise<Fallback[]> =>
    (reading ??= readFallbacks(replaceable, (replaced) =>
      readSubmission(lab, entry, base, runner, { files, replaced }),
    ));
  const addFallbacks = (first: Submission): Submission => ({
    ...first,
    async bundleFallbacks(part): Promise<Program[]> {
      const programs = [first, ...(await readOnce()).map(({ submission }) => submission)].map(
        (submission) => submission.forPart(part),
      );
      // A lab with a `todo` is replaced anyway, so two fallbacks can be the same.
      const keys = programs.map((program) => program.studentLabs.map(({ id }) => id).join());
      return programs.filter((_program, i) => i > 0 && keys.indexOf(keys[i] ?? '') === i);
    },
  });
  if (!(own instanceof BundleError)) return addFallbacks(own);

  const [fallback] = await readOnce();
  return fallback ? addFallbacks(explainBuildError(fallback, own)) : own;
}
