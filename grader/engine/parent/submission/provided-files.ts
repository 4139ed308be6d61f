/**
 * Detects edits to the files that the course provides: the harness (the simulator), and each lab's
 * support files, which its manifest lists as `given`.
 */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { normalizeLineEnds } from '../../../util/normalize-line-ends.ts';
import { toPosixPath } from '../../../util/to-posix-path.ts';
import { listWrittenNames } from '../../../util/list-folder.mjs';
import { listLabFiles } from './dependency-labs.ts';
import { readPlainFile } from '../../../util/plain-file.ts';
import { RESTORE_COMMAND } from '../bundle/replaced-files.ts';
import { listReleasedTexts } from '../../../course/skeletons.ts';
import { ROOT, WORKSPACE } from '../../../course/paths.ts';
import type { Lab } from '../../../kit/manifest.ts';

/** The checksums of all provided files. `npm run check originals` maintains them. */
export const CHECKSUMS_FILE = 'grader/engine/parent/submission/provided-files.sha256';

const readChecksums = (): string =>
  normalizeLineEnds(fs.readFileSync(path.join(ROOT, CHECKSUMS_FILE), 'utf8'));

const HARNESS = 'labs/harness';

function listProvidedFiles(labs: readonly Lab[]): string[] {
  const given = labs.flatMap((lab) => lab.given.map((file) => `labs/${lab.folder}/${file}`));
  const harness = listWrittenNames(path.join(ROOT, HARNESS), { recursive: true })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => `${HARNESS}/${toPosixPath(file)}`);
  return [...given, ...harness].toSorted();
}

export const listStudentFiles = (labs: readonly Lab[]): string[] =>
  labs.flatMap((lab) => listLabFiles(lab).written.map((file) => `labs/${lab.folder}/${file}`));

export const checksumText = (text: string): string =>
  createHash('sha256').update(normalizeLineEnds(text)).digest('hex').slice(0, 32);

function checksum(file: string): string {
  const fullPath = path.join(file.startsWith(HARNESS) ? ROOT : WORKSPACE, file);
  if (!fs.existsSync(fullPath)) return 'missing';
  const { text, problem } = readPlainFile(fullPath);
  if (problem !== undefined) return problem;
  return checksumText(text);
}

export const currentChecksums = (labs: readonly Lab[]): string =>
  listProvidedFiles(labs)
    .map((file) => `${checksum(file)} ${file}\n`)
    .join('');

/** Lists the files in a folder whose checksum isn't in `sums`, the text of `CHECKSUMS_FILE`. */
function findModifiedFiles(folder: string, sums: string, labs: readonly Lab[]): string[] {
  const candidates = new Set([...listProvidedFiles(labs), ...(sums.match(/\S+$/gm) ?? [])]);
  const files = [...candidates].filter((file) => file.startsWith(`${folder}/`));
  return files.filter((file) => !sums.includes(`${checksum(file)} ${file}\n`));
}

/** Lists the provided files that were modified. Copies from earlier releases are accepted. */
export const listModifiedGivenFiles = (labs: readonly Lab[], sums = readChecksums()): string[] =>
  labs
    .flatMap((lab) => findModifiedFiles(`labs/${lab.folder}`, sums, [lab]))
    .filter((file) => !listReleasedTexts(file).map(checksumText).includes(checksum(file)));

/** Lists the harness files that were changed, added or deleted. */
export const listModifiedHarnessFiles = (sums = readChecksums()): string[] =>
  findModifiedFiles(HARNESS, sums, []);

/** Whether `file` is a provided file and, if `text` is passed, whether the text is unmodified. */
export const isProvided = (file: string, text?: string): boolean =>
  readChecksums().includes(`${text === undefined ? '' : checksumText(text)} ${file}\n`);

export function describeModifiedHarnessFiles(sums = readChecksums()): string[] {
  const files = listModifiedHarnessFiles(sums);
  if (files.length === 0) return [];
  return [
    `Your copy of the harness differs from the course's: ${files.join(', ')}. On another ` +
      `machine, your grade may be different. To restore it: ${RESTORE_COMMAND}`,
  ];
}
