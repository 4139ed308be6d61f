import fs from 'node:fs';
import path from 'node:path';
import { findLab } from '../../../labs/run-scenario.ts';
import { handIn } from '../../programs/engine/cheats/hand-in.ts';
import { createTestFolder } from '../../support/temp-folder.ts';
import { editSource } from '../../../tools/edit-source.ts';

type Change = (file: string, text: string) => string;

/** Creates a folder of Lab 1 submissions by applying each student's change to a correct one. */
export function makeClass(
  students: Readonly<Record<string, Change>>,
  top = createTestFolder('class-'),
): string {
  const lab = findLab('lab1');
  for (const [student, change] of Object.entries(students)) {
    const folder = path.join(top, 'submissions', student, 'labs', lab.folder);
    fs.mkdirSync(folder, { recursive: true });
    handIn(lab, folder);
    for (const name of fs.readdirSync(folder)) {
      const file = path.join(folder, name);
      fs.writeFileSync(file, change(name, fs.readFileSync(file, 'utf8')));
    }
  }
  return top;
}

export const unchanged: Change = (_, text) => text;
/** Introduces a syntax error. */
export const broken: Change = (file, text) => (file === 'client.ts' ? `${text}\n}}` : text);
/** The same program, disguised: no comments, different indentation and a renamed variable. */
export const renamed: Change = (file, text) => {
  if (['index.ts', 'node.ts', 'types.ts', 'bank.ts'].includes(file)) return text;
  const code = text.replaceAll(/^\s*(\/\*\*|\*|\/\/).*$/gm, '').replaceAll(/^ +/gm, '$&$&');
  return file === 'client.ts' ? editSource(code, /\battempt\b/g, 'attemptNumber') : code;
};
