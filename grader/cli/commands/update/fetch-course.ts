import fs from 'node:fs';
import path from 'node:path';
import { isPlainPath } from './finish-update.mjs';
import { refuseUpdate } from './course-update.ts';
import { Repository, type Tree } from './repository.ts';

/** The newest commit of a course, which git has fetched. */
export type FetchedCourse = {
  readonly repository: Repository;
  /** Whether that is the student's own repository, and not one that was made for this fetch. */
  readonly isStudents: boolean;
  /** The remote or address that it came from. */
  readonly source: string;
  readonly commit: string;
  readonly tree: Tree;
};

/** `origin` comes last: it is often the student's own repository. */
const REMOTES = ['course', 'upstream', 'origin'];

/** What git has left unfinished, by the file that shows it. */
const UNFINISHED = {
  MERGE_HEAD: 'merge',
  'rebase-merge': 'rebase',
  'rebase-apply': 'rebase',
  CHERRY_PICK_HEAD: 'cherry-pick',
};

/** After a `git pull` with conflicts, files have git's marks in them. @throws UsageError */
function assertAtRest(repository: Repository): void {
  const folder = repository.run(['rev-parse', '--absolute-git-dir']);
  for (const [file, task] of Object.entries(UNFINISHED))
    if (fs.existsSync(path.join(folder, file)))
      throw refuseUpdate(
        `Git is in the middle of a ${task}. Finish it, or undo it with: git ${task} --abort`,
      );
  if (fs.existsSync(path.join(folder, 'index.lock')))
    throw refuseUpdate("Another git process is running. If it isn't, delete .git/index.lock.");
}

/** The branch of this remote that the student follows; or else its default one. */
function listBranchesToTry(repository: Repository, source: string): string[] {
  const branch = repository.ask(['symbolic-ref', '--short', 'HEAD']);
  const isFollowed = repository.ask(['config', `branch.${branch}.remote`]) === source;
  const followed = isFollowed ? repository.ask(['config', `branch.${branch}.merge`]) : undefined;
  return [...(followed ? [followed] : []), 'HEAD', 'main'];
}

/** @throws UsageError */
function fetchCommit(repository: Repository, source: string, isRemote: boolean): string {
  const tracked = isRemote ? [`+refs/heads/*:refs/remotes/${source}/*`] : [];
  let complaint = '';
  for (const branch of listBranchesToTry(repository, source)) {
    const fetch = ['-c', 'gc.auto=0', 'fetch', '--quiet', '--no-tags', '--', source, branch];
    const { status, stderr } = repository.start([...fetch, ...tracked]);
    const commit = status === 0 && repository.ask(['rev-parse', '--verify', 'FETCH_HEAD^{commit}']);
    if (commit) return commit;
    complaint = `${stderr}`.trim().split('\n')[0] ?? '';
    if (!complaint.includes("couldn't find remote ref")) break;
  }
  if (complaint.includes('shallow roots'))
    throw refuseUpdate(
      `${source} is a shallow clone, but an update needs the course's history. Use the URL it ` +
        'was cloned from, or run this in it: git fetch --unshallow',
    );
  throw refuseUpdate(`Git cannot fetch a course from ${source}: ${complaint}`);
}

/**
 * Fetches from an address, or from the remote that is most likely the course.
 * @param own the student's repository
 * @throws UsageError
 */
export function fetchCourse(
  own: Repository | undefined,
  typed: string | undefined,
  scratch: string,
): FetchedCourse {
  const remotes = own?.run(['remote']).split('\n') ?? [];
  const source = typed ?? REMOTES.find((name) => remotes.includes(name));
  if (source === undefined)
    throw refuseUpdate('Specify where to get the newer course: npm run update SOURCE');
  if (own) assertAtRest(own);
  const repository = own ?? Repository.create(path.join(scratch, 'fetched'));
  const commit = fetchCommit(repository, source, remotes.includes(source));
  const tree = repository.readTree(commit);
  const [odd] =
    [...tree].find(([file, { mode }]) => !isPlainPath(file) || !mode.startsWith('100')) ?? [];
  if (odd !== undefined)
    throw refuseUpdate(`${source} is not a course: ${odd} is not a regular file.`);
  return { repository, isStudents: own !== undefined, source, commit, tree };
}
