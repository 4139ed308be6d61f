/** The copies and checksums that let the grader tell the course's files from a student's work. */
import path from 'node:path';
import { LOCK_COPY } from '../../course/install/find-package-problem.mjs';
import { toArchivePath, toOriginalPath, parseOriginalName } from '../../course/skeletons.ts';
import { formatPlayChecksums, PLAY_CHECKSUMS_FILE } from '../../programs/edited-plays.ts';
import {
  CHECKSUMS_FILE,
  currentChecksums,
  listStudentFiles,
} from '../../engine/parent/submission/provided-files.ts';
import { LABS } from '../../labs/index.ts';
import type { Problem } from '../problem.ts';
import type { FileTree } from './tree.ts';

/** What the file `copy` should contain, given the current state of `source`. */
type Original = { readonly source: string; readonly copy: string; readonly text: string };

function listOriginals({ files, read }: FileTree): Original[] {
  const given = LABS.flatMap((lab) => lab.given.map((name) => `labs/${lab.folder}/${name}`));
  const copies = [...listStudentFiles(LABS), ...given].map((source) => ({
    source,
    copy: toOriginalPath(source, given.includes(source) ? 'given' : 'skeletons'),
    text: read(source),
  }));
  const plays = files.filter((file) => file.includes('/plays/'));
  const playChecksums = formatPlayChecksums(plays.map((file) => [file, read(file)]));
  // Remove the course's version number, so that the copy stays valid after `npm version`.
  const lock = read('package-lock.json').replaceAll(
    /(?<="name": "partial-failure",\n) *"version": .*\n/g,
    '',
  );
  return [
    ...copies,
    { source: 'A given file or the harness', copy: CHECKSUMS_FILE, text: currentChecksums(LABS) },
    { source: 'A play', copy: PLAY_CHECKSUMS_FILE, text: playChecksums },
    { source: 'package-lock.json', copy: LOCK_COPY, text: lock },
  ];
}

const CHANGED =
  "differs from the course's original. That's expected if you're solving the labs. " +
  'Maintainers: see CONTRIBUTING.md#updating-the-originals.';

const SOLVED = "has no todo() left, so it can't be a skeleton.";

const describeUnnamed = (file: string): string =>
  'differs from its skeleton, which was kept in case you are solving this lab. To give your edit ' +
  `to all students, run: npm run check originals -- --fix ${file}`;

/**
 * Archives an original before it is overwritten. Students may still have the old text, which the
 * grader must continue to recognize as unedited.
 */
function archiveOriginal(tree: FileTree, { source, copy }: Original): void {
  if (!parseOriginalName(copy) || !tree.files.includes(copy)) return;
  const archive = toArchivePath(source);
  const lines = tree.files.includes(archive) ? tree.read(archive) : '';
  const line = `${JSON.stringify([path.basename(source), tree.read(copy)])}\n`;
  if (!lines.includes(line)) tree.write(archive, lines + line);
}

/** Says why a file that students edit mustn't become its own skeleton, if it mustn't. */
function findObstacle(
  tree: FileTree,
  { source, copy, text }: Original,
  named: readonly string[],
): string | undefined {
  if (!listStudentFiles(LABS).includes(source)) return undefined;
  if (tree.files.includes(copy) && !named.includes(source)) return describeUnnamed(source);
  // Lab 2 starts from a working program, so its skeletons don't need a `todo`.
  return source.startsWith('labs/lab2-') || /todo\(['"`]/.test(text) ? undefined : SOLVED;
}

/**
 * Compares the originals with their sources. With `fix`, overwrites the originals instead.
 * @param named the only existing skeletons that may be overwritten
 */
export function checkOriginals(
  tree: FileTree,
  fix: boolean,
  named: readonly string[] = [],
): Problem[] {
  const missing = LABS.flatMap(({ folder, given, parts }) =>
    Object.entries({ given, files: parts.flatMap(({ files }) => files) }).flatMap(
      ([field, names]) =>
        names
          .filter((name) => !tree.files.includes(`labs/${folder}/${name}`))
          .map((name) => ({
            file: `grader/labs/${folder}/lab.ts`,
            text: `${field}: there is no labs/${folder}/${name}.`,
          })),
    ),
  );
  if (missing.length > 0) return missing;

  const originals = listOriginals(tree);
  const problems = tree.files
    .filter((file) => parseOriginalName(file) && !originals.some(({ copy }) => copy === file))
    .map((file) => ({ file, text: 'is a copy of a file that no lab lists. Delete it.' }));
  for (const original of originals) {
    const { source, copy, text } = original;
    if (tree.files.includes(copy) && tree.read(copy) === text) continue;
    const problem = fix ? findObstacle(tree, original, named) : CHANGED;
    if (problem !== undefined) {
      problems.push({ file: source, text: problem });
      continue;
    }
    archiveOriginal(tree, original);
    tree.write(copy, text);
  }
  return problems;
}
