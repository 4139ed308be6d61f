import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { GraderFault } from '../../util/grader-fault.ts';
import { isInside } from '../../util/find-file.ts';
import { fingerprint } from '../../course/kept-bundle.mjs';
import { displayPath, ROOT } from '../../course/paths.ts';

const readStats = (file: string): fs.Stats | undefined =>
  fs.statSync(file, { throwIfNoEntry: false });

export const hashFile = (file: string): string =>
  createHash('sha256').update(fs.readFileSync(file)).digest('hex');

export class ChangedFileError extends GraderFault {
  constructor(file: string) {
    const name = isInside(file, ROOT) ? displayPath(file) : file;
    super(`${name} ${fs.existsSync(file) ? 'changed' : 'was deleted'} during grading`);
  }
}

/**
 * Whether a file was modified or a folder was moved. Moving a folder away and back leaves its files
 * untouched, so we detect that from the folder's ctime.
 */
const wasTouched = (before: fs.Stats, after: fs.Stats): boolean =>
  before.isDirectory()
    ? before.ctimeMs !== after.ctimeMs && before.mtimeMs === after.mtimeMs
    : fingerprint(before) !== fingerprint(after);

/** Runs tasks that depend on a set of files, and fails them if those files have changed. */
export class FileGuard {
  readonly #files = new Map<string, { fingerprint: string; readonly hash: string }>();
  readonly #paths: Set<string>; // The files and all folders above them.

  /** @throws ChangedFileError if a file is missing */
  constructor(files: readonly string[]) {
    for (const file of files) {
      const stats = readStats(file);
      if (!stats) throw new ChangedFileError(file);
      this.#files.set(file, { fingerprint: fingerprint(stats), hash: hashFile(file) });
    }
    this.#paths = new Set(files);
    for (const file of this.#paths) this.#paths.add(path.dirname(file));
  }

  /** Checks a file's content. A file that was restored, or saved without a change, is fine. */
  #verify(file: string): fs.Stats {
    const stats = readStats(file);
    const known = this.#files.get(file);
    if (!stats) throw new ChangedFileError(file);
    if (known && known.fingerprint !== fingerprint(stats)) {
      if (hashFile(file) !== known.hash) throw new ChangedFileError(file);
      known.fingerprint = fingerprint(stats);
    }
    return stats;
  }

  /**
   * Runs `work`, checking the files before and after.
   * @throws ChangedFileError if a file has already changed, or is modified during `work`, even
   *   temporarily. This replaces any error from `work`, which the change may have caused.
   */
  async run<T>(work: () => Promise<T>): Promise<T> {
    const snapshot = [...this.#paths].map((file) => ({ file, before: this.#verify(file) }));
    return work().finally(() => {
      for (const { file, before } of snapshot) {
        const after = readStats(file);
        if (!after || wasTouched(before, after)) throw new ChangedFileError(file);
      }
    });
  }
}
