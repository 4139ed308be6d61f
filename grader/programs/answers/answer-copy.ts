/** Writes an answer's whole program for the student to read, run and edit. */
import fs from 'node:fs';
import path from 'node:path';
import type { Lab } from '../../kit/manifest.ts';
import { normalizeLineEnds } from '../../util/normalize-line-ends.ts';
import { ANSWERS_FOLDER } from '../../course/paths.ts';
import { writeFileAtomic } from '../../util/write-file-atomic.ts';
import { buildPrograms, readGivenFiles, type ProgramFiles } from './answers.ts';

export const hasText = (file: string, text: string): boolean =>
  fs.existsSync(file) &&
  fs.statSync(file).isFile() &&
  normalizeLineEnds(fs.readFileSync(file, 'utf8')) === normalizeLineEnds(text);

/**
 * Writes `files` and the rest of the lab to the folder `name`. No file is ever replaced: if that
 * copy was edited or is out of date, the program goes in `name-2`, and so on.
 * @returns the folder that has the program
 * @throws any file system error
 */
export function writeAnswerCopy(lab: Lab, name: string, files: ProgramFiles): string {
  const [skeletons = []] = buildPrograms(lab, []);
  const program = [...new Map([...readGivenFiles(lab), ...skeletons, ...files])];
  for (let number = 1; ; number++) {
    const folder = path.join(ANSWERS_FOLDER, number === 1 ? name : `${name}-${number}`);
    const placed = program.map(([file, text]) => [path.join(folder, file), text] as const);
    if (placed.some(([file, text]) => fs.existsSync(file) && !hasText(file, text))) continue;
    for (const [file, text] of placed) if (!fs.existsSync(file)) writeFileAtomic(file, text);
    return folder;
  }
}
