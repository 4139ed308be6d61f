// Detects unusable Node versions. Plain JavaScript, because it runs before packages are installed.
import os from 'node:os';

const isBefore = (version, other) => version.localeCompare(other, 'en', { numeric: true }) < 0;

/**
 * In these versions, `fs.rmSync` on Windows deletes nothing, or aborts, if the path contains a
 * non-ASCII character. See nodejs/node#56049 and #61067.
 */
const BROKEN = [
  { from: '23.0.0', fixedIn: '24.13.1' },
  { from: '25.0.0', fixedIn: '25.4.0' },
];

/**
 * Returns an error message if this Node version can't run the course in `root`.
 * @param {string} root
 * @param {{ platform: string, versions: { node: string }, env: NodeJS.ProcessEnv }} machine
 */
export function findNodeProblem(root, { platform, versions, env } = process) {
  const { fixedIn } =
    BROKEN.find(
      (range) => !isBefore(versions.node, range.from) && isBefore(versions.node, range.fixedIn),
    ) ?? {};
  if (platform !== 'win32' || !fixedIn) return undefined;
  const folders = [root, process.cwd(), env.XDG_CACHE_HOME || env.LOCALAPPDATA || '', os.tmpdir()];
  const dir = folders.find((folder) => /\P{ASCII}/u.test(folder));
  return (
    dir &&
    `Node ${versions.node} for Windows cannot delete files under ${dir}, because the path has ` +
      `a non-ASCII character. Install Node ${fixedIn} or newer from nodejs.org, then run the ` +
      'command again.'
  );
}
