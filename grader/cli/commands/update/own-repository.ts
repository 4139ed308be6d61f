/** Stops `npm run update` from treating the student's own git remote as a newer course. */
import { isProgramFile, badSourceError } from './course-update.ts';
import type { FetchedCourse } from './fetch-course.ts';

/**
 * Guesses whether the remote's changes to `file` are the student's own. We assume so if `file` is
 * lab code from `origin`, if the student has pushed to the remote, or if they are the author of an
 * incoming commit that changes `file`.
 */
function hasStudentCommits({ repository, source, commit }: FetchedCourse, file: string): boolean {
  const list = (...args: string[]): string[] =>
    repository.tryRun(args)?.split('\n').filter(Boolean) ?? [];
  // `origin` is usually the student's own remote, so treat changes to lab code as their work.
  if (source === 'origin' && isProgramFile(file)) return true;
  const reflog = list('log', '--walk-reflogs', '--format=%gs', `--remotes=${source}`);
  if (reflog.includes('update by push')) return true;
  const log = ['--literal-pathspecs', 'log', '--format=%an%n%ae'];
  const identities = new Set([
    ...list('config', 'user.name'),
    ...list('config', 'user.email'),
    ...list(...log, `${commit}..HEAD`),
  ]);
  return list(...log, `HEAD..${commit}`, '--', file).some((author) => identities.has(author));
}

/**
 * Rejects a source that contains the student's own changes to a file in `kept`, such as commits
 * from another machine. The update would keep the local file but tell git that the incoming version
 * was merged, so those changes would be lost.
 * @param kept files that have changed both locally and in the source
 * @throws UsageError
 */
export function assertNoStudentCommits(fetched: FetchedCourse, kept: readonly string[]): void {
  const file = kept.find((name) => hasStudentCommits(fetched, name));
  if (file === undefined) return;
  const why = `contains your work: ${file} has changed both there and here. Merge it with git pull`;
  throw badSourceError(fetched.source, why);
}
