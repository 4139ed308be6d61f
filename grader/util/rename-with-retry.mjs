// Plain JavaScript, because it runs before packages are installed.
import fs from 'node:fs';

/** Whether a Windows error may mean that another program has the file open. */
export const isFileBusy = (error) =>
  process.platform === 'win32' && ['EPERM', 'EACCES', 'EBUSY'].includes(error.code);

/** Renames a file, retrying with backoff, because Windows virus scanners briefly lock new files. */
export function renameWithRetry(from, to, maxWaitMs = 2500) {
  for (let waited = 0, pause = 10; ; waited += pause, pause = Math.min(2 * pause, 500)) {
    try {
      return fs.renameSync(from, to);
    } catch (error) {
      if (!isFileBusy(error) || waited >= maxWaitMs) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pause);
    }
  }
}
