/** Records an update as a git merge, so that `git push` and later updates work normally. */
import path from 'node:path';
import type { BranchMove, CourseChange } from './course-update.ts';
import type { FetchedCourse } from './fetch-course.ts';
import type { Repository, Tree, TreeEntry } from './repository.ts';

/** The fallback commit identity, for a student who hasn't configured one. */
const IDENTITY = Object.fromEntries(
  ['AUTHOR', 'COMMITTER'].flatMap((role) => [
    [`GIT_${role}_NAME`, 'npm run update'],
    [`GIT_${role}_EMAIL`, 'update@localhost'],
  ]),
);

function writeMerge(
  repository: Repository,
  [head, course]: readonly [string, string],
  entries: string,
  tempFolder: string,
): string {
  const env = { GIT_INDEX_FILE: path.join(tempFolder, 'merged-index') };
  repository.run(['read-tree', head], { env });
  repository.run(['update-index', '-z', '--index-info'], { env, input: entries });
  const tree = repository.run(['write-tree'], { env });
  const hasIdentity = repository.tryRun(['var', 'GIT_COMMITTER_IDENT']) !== undefined;
  const merge = ['commit-tree', tree, '-p', head, '-p', course, '-m', 'Update the course'];
  return repository.run(merge, { env: hasIdentity ? {} : IDENTITY });
}

/**
 * Creates a commit that combines the new course with the student's committed work. Uncommitted
 * changes stay uncommitted, and staged changes stay staged.
 * @param base the version of the course that the student started from
 * @param overwritten the files whose new version replaces the student's edits
 */
export function commitUpdate(
  fetched: FetchedCourse,
  base: Tree,
  changes: readonly CourseChange[],
  overwritten: ReadonlySet<string>,
  tempFolder: string,
): BranchMove {
  const { repository, commit, tree } = fetched;
  const from = repository.run(['rev-parse', 'HEAD']);
  const head = repository.readTree(from);
  // Mode 0 removes a file.
  const removed: TreeEntry = { mode: '0', blob: '0'.repeat(commit.length) };
  const updateEntry = (local: Tree, { file, merge }: CourseChange): TreeEntry | undefined => {
    const entry = local.get(file);
    const isUnedited = [entry, head.get(file)].every((one) => one?.blob === base.get(file)?.blob);
    if (isUnedited || overwritten.has(file)) return tree.get(file) ?? removed;
    if (!entry?.mode.startsWith('100')) return undefined;
    const edited = repository.readFiles(local, [file]).get(file);
    const input = edited && merge?.(edited);
    return input && { ...entry, blob: repository.run(['hash-object', '-w', '--stdin'], { input }) };
  };
  /** Formats the changes to a commit or the index, for `git update-index --index-info`. */
  const formatEntries = (local: Tree): string =>
    changes
      .map((change) => {
        const entry = updateEntry(local, change);
        return entry ? `${entry.mode} ${entry.blob}\t${change.file}\0` : '';
      })
      .join('');
  const isBehind = repository.tryRun(['merge-base', '--is-ancestor', from, commit]) !== undefined;
  const to = isBehind
    ? commit
    : writeMerge(repository, [from, commit], formatEntries(head), tempFolder);
  return { from, to, index: formatEntries(repository.readIndex()) };
}
