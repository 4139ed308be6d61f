import fs from 'node:fs';
import path from 'node:path';
import { gradingFolder } from '../../course/paths.ts';
import type { Lab } from '../../kit/manifest.ts';

export const listAlternates = (lab: Lab): string[] =>
  fs.readdirSync(path.join(gradingFolder(lab), 'alternates'));

function readAsOwn(file: string): string {
  const text = fs.readFileSync(file, 'utf8');
  const shared = /from '(\.\.\/\w.*)'/.exec(text)?.[1];
  return shared
    ? readAsOwn(path.join(path.dirname(file), shared))
    : text.replaceAll(/(\.\.\/)+labs\/[^/]+/g, '.');
}

/** Reads an alternate's files as a student would have written them, beside the given files. */
export function readAlternate(lab: Lab, name: string): Record<string, string> {
  const folder = path.join(gradingFolder(lab), 'alternates', name);
  return Object.fromEntries(
    fs.readdirSync(folder).map((file) => [file, readAsOwn(path.join(folder, file))]),
  );
}
