/** Finds the course commit that a student's copy is based on. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { normalizeLineEnds } from '../../../util/normalize-line-ends.ts';
import type { FetchedCourse } from './fetch-course.ts';
import { isPlainPath } from './finish-update.mjs';

/** The merge base of the student's history and the course's, or undefined if there is none. */
export const findSharedCommit = ({ repository, commit, isStudentRepository }: FetchedCourse) =>
  isStudentRepository ? repository.tryRun(['merge-base', 'HEAD', commit]) : undefined;

/** A file's git blob hashes: one for its exact contents, and one with LF line endings. */
function hashAsBlob(file: string): string[] {
  try {
    const bytes = fs.readFileSync(file).toString('latin1');
    return [bytes, normalizeLineEnds(bytes)].map((text) =>
      createHash('sha1').update(`blob ${text.length}\0${text}`, 'latin1').digest('hex'),
    );
  } catch {
    return [];
  }
}

/** Lists the files in a folder whose contents match their version in some course commit. */
export function listUnchangedFiles(
  { repository, commit }: FetchedCourse,
  folder: string,
): string[] {
  const options = ['-m', '--root', '--raw', '--no-renames', '--no-abbrev', '-z', '--format='];
  const entries = repository.run(['log', ...options, commit]).matchAll(/ (\w+) [AM]\0([^\0]+)/g);
  return [...entries].flatMap(([, blob = '', file = '']) =>
    isPlainPath(file) && hashAsBlob(path.join(folder, file)).includes(blob) ? [file] : [],
  );
}

/**
 * Guesses the base commit of a folder that lacks the course's git history, such as a download. Each
 * commit gains a point for every file that is identical in the folder, and loses a point for every
 * file that is missing. The highest score wins.
 */
export function findClosestCommit({ repository, commit }: FetchedCourse, folder: string): string {
  const options = ['--first-parent', '-m', '--root', '--reverse', '--raw', '--no-renames'];
  const log = repository.run(['log', ...options, '--no-abbrev', '-z', '--format=%H', commit]);
  const localHashes = new Map<string, string[]>();
  const scoreFile = (file: string, blob: string): number => {
    if (!localHashes.has(file)) localHashes.set(file, hashAsBlob(path.join(folder, file)));
    const hashes = localHashes.get(file) ?? [];
    if (/^0+$/.test(blob)) return 0; // The file doesn't exist in this commit.
    return hashes.length === 0 ? -1 : Number(hashes.includes(blob));
  };
  const commits: { id: string; score: number }[] = [];
  // Matches a commit ID, or a changed file: `:MODE MODE OLD_BLOB NEW_BLOB STATUS\0PATH`.
  const entries = log.matchAll(/:\d+ \d+ (\w+) (\w+) \w+\0([^\0]+)|([0-9a-f]{40,})/g);
  for (const [, older = '', newer = '', file = '', id] of entries) {
    const last = commits.at(-1);
    if (id) commits.push({ id, score: last?.score ?? 0 });
    else if (last) last.score += scoreFile(file, newer) - scoreFile(file, older);
  }
  // On a tie, take the oldest commit so that every change to an edited skeleton gets reported.
  return commits.toSorted((a, b) => b.score - a.score)[0]?.id ?? commit;
}
