import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { listLabFiles } from './lower-labs.ts';
import { normalizeLineEnds, readPlainFile } from '../loader/plain-file.ts';
import { listReleasedTexts } from '../loader/skeletons.ts';
import { ROOT, WORKSPACE } from '../paths.ts';
import type { Lab } from '../../kit/manifest.ts';

/** Checksums of the given files and the harness. `npm run check originals` maintains them. */
export const CHECKSUMS_FILE = 'grader/engine/programs/provided-files.sha256';

const readChecksums = (): string =>
  normalizeLineEnds(fs.readFileSync(path.join(ROOT, CHECKSUMS_FILE), 'utf8'));

const HARNESS = 'labs/harness';

/** Files that the course gives, and nobody need change: those of the labs, and the harness. */
function listProvidedFiles(labs: readonly Lab[]): string[] {
  const given = labs.flatMap((lab) => lab.given.map((file) => `labs/${lab.folder}/${file}`));
  const harness = fs
    .readdirSync(path.join(ROOT, HARNESS), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => `${HARNESS}/${file.split(path.sep).join('/')}`);
  return [...given, ...harness].toSorted();
}

/** Files that students write. */
export const listWrittenFiles = (labs: readonly Lab[]): string[] =>
  labs.flatMap((lab) => listLabFiles(lab).written.map((file) => `labs/${lab.folder}/${file}`));

export const checksumText = (text: string): string =>
  createHash('sha256').update(normalizeLineEnds(text)).digest('hex').slice(0, 32);

function checksum(file: string): string {
  const whole = path.join(file.startsWith(HARNESS) ? ROOT : WORKSPACE, file);
  if (!fs.existsSync(whole)) return 'missing';
  const { text, problem } = readPlainFile(whole);
  if (problem !== undefined) return problem;
  return checksumText(text);
}

/** The list as it would be written of the files that now stand there. */
export const currentChecksums = (labs: readonly Lab[]): string =>
  listProvidedFiles(labs)
    .map((file) => `${checksum(file)} ${file}\n`)
    .join('');

/** Files of a folder that are not as they were given, or were not given at all. */
function findModifiedFiles(folder: string, listed: string, labs: readonly Lab[]): string[] {
  const all = new Set([...listProvidedFiles(labs), ...(listed.match(/\S+$/gm) ?? [])]);
  const files = [...all].filter((file) => file.startsWith(`${folder}/`));
  return files.filter((file) => !listed.includes(`${checksum(file)} ${file}\n`));
}

/** Lists the given files of these labs that match neither this version nor an earlier release. */
export const listModifiedGivenFiles = (labs: readonly Lab[], listed = readChecksums()): string[] =>
  labs
    .flatMap((lab) => findModifiedFiles(`labs/${lab.folder}`, listed, [lab]))
    .filter((file) => !listReleasedTexts(file).map(checksumText).includes(checksum(file)));

/** Files of the harness that are changed, added or gone. */
export const listModifiedHarnessFiles = (listed = readChecksums()): string[] =>
  findModifiedFiles(HARNESS, listed, []);

/** Whether this is the text that the course gives; without a text, whether it gives any. */
export const isProvided = (file: string, text?: string): boolean =>
  readChecksums().includes(`${text === undefined ? '' : checksumText(text)} ${file}\n`);

export const RESTORE_COMMAND = 'npm run reset -- --given';

/** Why a lab is not graded: what is wrong with the given files that it stands on. */
export function modifiedProvidedFiles(lab: Lab, listed = readChecksums()): string[] {
  const files = listModifiedGivenFiles([lab], listed);
  if (files.length === 0) return [];
  const are = files.length === 1 ? 'is a given file, and has' : 'are given files, and have';
  const advice = 'Write what you need in a file of your own.';
  const changed = `${files.join(', ')} ${are} been changed. ${advice}`;
  // On a line of its own, to be copied.
  return [`${changed} Then restore the text that the course gives:`, RESTORE_COMMAND];
}

/** Said beside a grade whose world is not the course's. */
export function modifiedHarnessFiles(listed = readChecksums()): string[] {
  const files = listModifiedHarnessFiles(listed);
  if (files.length === 0) return [];
  return [
    `The harness of this clone differs from the course's: ${files.join(', ')}. On another ` +
      `machine, your grade may be different. To restore it: ${RESTORE_COMMAND}`,
  ];
}
