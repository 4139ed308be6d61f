/**
 * Correct submissions that never change, for tests that edit a program or quote its code. Editing a
 * solution then can't break those tests. They come from the solutions of release 1.5.0, and stored
 * as text in `sample-programs/` so that no formatter or rename touches them. Edit one only if a new
 * scenario costs it points.
 */
import fs from 'node:fs';
import path from 'node:path';
import type { Lab } from '../../kit/manifest.ts';

const SAMPLES = path.join(import.meta.dirname, 'sample-programs');

/** Reads one file that a student writes, such as `labs/lab1-rpc/client.ts`. */
export const readSampleFile = (file: string): string =>
  fs.readFileSync(path.join(SAMPLES, `${path.relative('labs', file)}.txt`), 'utf8');

/** Reads all the files that a student writes for a lab, keyed by their paths under `labs/`. */
export function readSampleProgram({ folder }: Pick<Lab, 'folder'>): Record<string, string> {
  const names = fs.readdirSync(path.join(SAMPLES, folder)).filter((name) => name.endsWith('.txt'));
  const files = names.toSorted().map((name) => `labs/${folder}/${path.basename(name, '.txt')}`);
  return Object.fromEntries(files.map((file) => [file, readSampleFile(file)]));
}
