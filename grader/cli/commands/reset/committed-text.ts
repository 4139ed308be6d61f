import { spawnSync } from 'node:child_process';
import { ROOT } from '../../../course/paths.ts';
import { isProvided } from '../../../engine/parent/submission/provided-files.ts';

/** How many commits to search. No harness file should have a longer history than this. */
const MAX_COMMITS = 200;

const runGit = (...args: readonly string[]): string =>
  spawnSync('git', args, { cwd: ROOT, encoding: 'utf8' }).stdout ?? '';

/**
 * Searches the git history for the original contents of a harness file. We verify each version
 * instead of trusting `origin`, because the student may have pushed their edit there.
 */
export function findCommittedText(file: string): string | undefined {
  const options = ['--all', '--full-history', `--max-count=${MAX_COMMITS}`];
  for (const commit of runGit('rev-list', ...options, '--', file).match(/\w+/g) ?? []) {
    const text = runGit('cat-file', 'blob', `${commit}:./${file}`);
    if (isProvided(file, text)) return text;
  }
  return undefined;
}
