import fs from 'node:fs';
import path from 'node:path';
import { renamePatiently } from '../install/rename-patiently.mjs';

/** Writes a file atomically, because commands may write it concurrently or be killed midway. */
export function writeFileWhole(file: string, text: string | Uint8Array): void {
  fs.mkdirSync(path.dirname(file), { recursive: true });
  const part = `${file}.${process.pid}.part`;
  try {
    fs.writeFileSync(part, text);
    renamePatiently(part, file);
  } catch (error) {
    fs.rmSync(part, { force: true });
    throw error;
  }
}
