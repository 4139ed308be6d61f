import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, onTestFinished } from 'vitest';

function createFolder(prefix: string, onEnd: (cleanUp: () => void) => void): string {
  const folder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), prefix)));
  onEnd(() => fs.rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Creates a folder that is removed after the current test. Also works in `beforeEach`. */
export const createTestFolder = (prefix: string): string => createFolder(prefix, onTestFinished);

/** Creates a folder that is removed after a file's last test. Call it outside tests and hooks. */
export const createSharedFolder = (prefix: string): string => createFolder(prefix, afterAll);

export type Files = Readonly<Record<string, string | Uint8Array>>;

/** Writes files by relative path, creating their parent folders. @returns `top` */
export function writeFiles(top: string, files: Files): string {
  for (const [name, content] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(top, name)), { recursive: true });
    fs.writeFileSync(path.join(top, name), content);
  }
  return top;
}
