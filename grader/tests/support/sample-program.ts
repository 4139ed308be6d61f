/**
 * Correct submissions that never change, for tests that edit a program or quote its code. Editing a
 * solution then can't break those tests. These are the programs recorded with release 1.5.0.
 */
import { strFromU8 } from 'fflate';
import type { Lab } from '../../kit/manifest.ts';
import { readArchive } from './releases/recording.ts';

const RELEASE = '40f10640';

/** Reads one file that a student writes, such as `labs/lab1-rpc/client.ts`. */
export function readSampleFile(file: string): string {
  const bytes = readArchive(RELEASE)[file];
  if (!bytes) throw new Error(`The sample programs have no file ${file}.`);
  return strFromU8(bytes);
}

/** Reads all the files that a student writes for a lab, keyed by their paths under `labs/`. */
export function readSampleProgram({ folder }: Pick<Lab, 'folder'>): Record<string, string> {
  const source = new RegExp(`^labs/${folder}/(?!play\\.ts)[^/]+(?<!\\.test)\\.ts$`);
  const files = Object.keys(readArchive(RELEASE)).filter((file) => source.test(file));
  return Object.fromEntries(files.map((file) => [file, readSampleFile(file)]));
}
