/** Records an update as a git merge, so that `git push` and later updates work normally. */
import path from 'node:path';
import type { BranchMove } from './course-update.ts';
import type { FetchedCourse } from './fetch-course.ts';
import { listDifferences, type Repository, type Tree } from './repository.ts';

/** The fallback commit identity, for a student who hasn't configured one. */
const IDENTITY = Object.fromEntries(
  ['AUTHOR', 'COMMITTER'].flatMap((role) => [
    [`GIT_${role}_NAME`, 'npm run update'],
    [`GIT_${role}_EMAIL`, 'update@localhost'],
  ]),
);

/** Formats entries for `git update-index --index-info`. Mode 0 removes a file. */
const formatIndex = ({ tree, commit }: FetchedCourse, files: readonly string[]): string =>
  files
    .map((file) => {
      const { mode, blob } = tree.get(file) ?? { mode: '0', blob: '0'.repeat(commit.length) };
      return `${mode} ${blob}\t${file}\0`;
    })
    .join('');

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
  overwritten: ReadonlySet<string>,
  tempFolder: string,
): BranchMove {
  const { repository, commit, tree } = fetched;
  const from = repository.run(['rev-parse', 'HEAD']);
  const head = repository.readTree(from);
  const staged = new Set(
    repository.run(['diff-index', '--cached', '--name-only', '-z', from]).split('\0'),
  );
  const updated = listDifferences(base, tree).filter(
    (file) => head.get(file)?.blob === base.get(file)?.blob || overwritten.has(file),
  );
  const isBehind = repository.tryRun(['merge-base', '--is-ancestor', from, commit]) !== undefined;
  const to = isBehind
    ? commit
    : writeMerge(repository, [from, commit], formatIndex(fetched, updated), tempFolder);
  const unstaged = updated.filter((file) => !staged.has(file) || overwritten.has(file));
  return { from, to, index: formatIndex(fetched, unstaged) };
}
