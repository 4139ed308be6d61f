// The bundle cache. It is plain JavaScript, because it runs before TypeScript can be loaded.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { listWrittenNames } from '../util/list-folder.mjs';
import { renameWithRetry } from '../util/rename-with-retry.mjs';

/** When this process began to load the course. A bundled copy of this module shares the value. */
export const LOAD_STARTED_AT = (globalThis[Symbol.for('partial-failure.load')] ??= Date.now());

/**
 * A cheap file fingerprint. Hashing every source would take longer than the cache saves. Tools such
 * as `cp -p` restore a file's modification time, but not its change time.
 * @param {fs.Stats} stats
 */
export const fingerprint = ({ mtimeMs, ctimeMs, size }) => `${mtimeMs} ${ctimeMs} ${size}`;

/** Hashes the modules in a bundle's folder. Returns undefined if they can't be read. */
export function checksumBundle(folder) {
  try {
    const hash = createHash('sha256');
    for (const name of listWrittenNames(folder).toSorted())
      if (name.endsWith('.mjs')) hash.update(name).update(fs.readFileSync(path.join(folder, name)));
    return hash.digest('hex');
  } catch {
    return undefined;
  }
}

/** Marks a bundle as recently used, so that it isn't evicted. */
export function markUsed(folder) {
  const now = new Date();
  try {
    fs.utimesSync(folder, now, now);
  } catch {
    // The disk may be read-only, in which case nothing can be evicted anyway.
  }
}

/** Returns the cached bundle's folder if it's intact and none of its sources have changed. */
export function findKeptBundle(root, indexFile) {
  try {
    const { folder, files, checksum } = JSON.parse(fs.readFileSync(indexFile, 'utf8'));
    const isCurrent = Object.entries(files).every(
      ([file, saved]) => fingerprint(fs.statSync(path.resolve(root, file))) === saved,
    );
    if (!isCurrent || !checksum || checksum !== checksumBundle(folder)) return undefined;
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
  const checksum = checksumBundle(folder);
  // Replace the index atomically, because another command may be reading it.
  fs.writeFileSync(`${indexFile}.${process.pid}`, JSON.stringify({ folder, files, checksum }));
  renameWithRetry(`${indexFile}.${process.pid}`, indexFile);
}
