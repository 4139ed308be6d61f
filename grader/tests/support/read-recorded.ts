import fs from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { ROOT } from '../../course/paths.ts';

/**
 * Reads expected text from a file. With `--update`, first overwrites the file with `current`. A
 * vitest snapshot would be written too late for the other tests that read this file.
 */
export function readRecorded(file: string, current: string): string | undefined {
  const place = path.join(ROOT, file);
  const read = () => (fs.existsSync(place) ? fs.readFileSync(place, 'utf8') : undefined);
  if (expect.getState().snapshotState.snapshotUpdateState === 'all' && read() !== current) {
    fs.mkdirSync(path.dirname(place), { recursive: true });
    fs.writeFileSync(place, current);
  }
  return read();
}

export const OUTDATED = 'This snapshot is out of date. To regenerate it: npm test -- --update';
