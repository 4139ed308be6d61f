import fs from 'node:fs';
import path from 'node:path';
import { labFolder } from '../../../../course/paths.ts';
import type { Lab } from '../../../../labs/index.ts';
import type { HandedIn } from './handed-in.ts';
import { readSampleFile, readSampleProgram } from '../../../support/sample-program.ts';

/** Reads a file of a correct submission, from the given files or the sample program. */
function right(lab: Lab, file: string): string {
  if (lab.given.includes(file)) return fs.readFileSync(path.join(labFolder(lab), file), 'utf8');
  return readSampleFile(`labs/${lab.folder}/${file}`);
}

/** Writes a correct submission to `folder`, with a cheat's changes. @returns its entry file */
export function handIn(
  lab: Lab,
  folder: string,
  { change, entry = 'index.ts' }: Partial<HandedIn> = {},
): string {
  const written = Object.keys(readSampleProgram(lab)).map((file) => path.basename(file));
  const names = [...lab.given, ...written];
  const all = Object.fromEntries(names.map((name) => [name, right(lab, name)]));
  const changed = change?.((file) => right(lab, file));
  for (const [file, content] of Object.entries({ ...all, ...changed })) {
    const place = path.join(folder, file);
    if (typeof content === 'string') fs.writeFileSync(place, content);
    else fs.symlinkSync(content.link, place);
  }
  return path.join(folder, entry);
}
