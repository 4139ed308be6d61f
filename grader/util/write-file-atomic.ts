import fs from 'node:fs';
import path from 'node:path';
import { renameWithRetry } from './rename-with-retry.mjs';

/** Writes a file atomically, because commands may write it concurrently or be killed midway. */
export function writeFileAtomic(file: string, text: string | Uint8Array, mode?: number): void {
  fs.mkdirSync(path.dirname(file), { recursive: true });
  const temp = `${file}.${process.pid}.part`;
  try {
    fs.writeFileSync(temp, text, { mode });
    renameWithRetry(temp, file);
  } catch (error) {
    fs.rmSync(temp, { force: true });
    throw error;
  }
}
