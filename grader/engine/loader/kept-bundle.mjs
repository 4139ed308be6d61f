// The bundle cache. It is plain JavaScript, because it runs before TypeScript can be loaded.
import fs from 'node:fs';
import path from 'node:path';
import { renameWithRetry } from '../install/rename-with-retry.mjs';

/** A cheap file fingerprint. Hashing every source would take longer than the cache saves. */
const fingerprint = ({ mtimeMs, size }) => `${mtimeMs} ${size}`;

/** Marks a bundle as recently used, so that it isn't evicted. */
export function markUsed(folder) {
  const now = new Date();
  try {
    fs.utimesSync(folder, now, now);
  } catch {
    // The disk may be read-only, in which case nothing can be evicted anyway.
  }
}

/** Returns the cached bundle's folder if none of its sources have changed. */
export function findKeptBundle(root, indexFile) {
  try {
    const { folder, files } = JSON.parse(fs.readFileSync(indexFile, 'utf8'));
    const isCurrent = Object.entries(files).every(
      ([file, saved]) => fingerprint(fs.statSync(path.resolve(root, file))) === saved,
    );
    if (!isCurrent || !fs.existsSync(folder)) return undefined;
    markUsed(folder);
    return folder;
  } catch {
    return undefined;
  }
}

/**
 * Records a bundle's sources in `indexFile`, unless one of them changed during the build.
 * @param startedAt when the build started, in ms since the epoch
 */
export function keepBundle(root, indexFile, folder, sources, startedAt) {
  const stats = sources.map((file) => [file, fs.statSync(path.resolve(root, file))]);
  if (stats.some(([, { ctimeMs }]) => ctimeMs >= startedAt)) return;
  const files = Object.fromEntries(stats.map(([file, stat]) => [file, fingerprint(stat)]));
  // Replace the index atomically, because another command may be reading it.
  fs.writeFileSync(`${indexFile}.${process.pid}`, JSON.stringify({ folder, files }));
  renameWithRetry(`${indexFile}.${process.pid}`, indexFile);
}
