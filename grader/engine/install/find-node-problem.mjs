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

/** Returns an error message if this Node version can't run the course in `root`. */
export function findNodeProblem(root, { platform, versions, env } = process) {
  const { fixedIn } =
    BROKEN.find(
      (one) => !isBefore(versions.node, one.from) && isBefore(versions.node, one.fixedIn),
    ) ?? {};
  if (platform !== 'win32' || !fixedIn) return undefined;
  const folders = [root, process.cwd(), env.XDG_CACHE_HOME || env.LOCALAPPDATA || '', os.tmpdir()];
  const odd = folders.find((folder) => /\P{ASCII}/u.test(folder));
  return (
    odd &&
    `Node ${versions.node} for Windows cannot delete files under ${odd}, because the path has ` +
      `a non-ASCII character. Install Node ${fixedIn} or newer from nodejs.org, then run the ` +
      'command again.'
  );
}
