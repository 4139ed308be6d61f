import type { Stats } from 'node:fs';
import { findFileProblem, type PlainFile } from '../../../../util/plain-file.ts';
import { existsSync, readFileSync, statSync } from './fs.ts';

export function readPlainFile(file: string): PlainFile {
  const problem = findFileProblem(existsSync(file) ? (statSync(file) as Stats) : undefined);
  return problem === undefined ? { text: readFileSync(file) } : { problem };
}
