/**
 * The course carries a copy of each skeleton and each given file, because students write into
 * `labs/`. `npm run check originals` maintains the copies.
 */
import fs from 'node:fs';
import path from 'node:path';
import { ROOT } from '../paths.ts';
import { readPlainFile } from './plain-file.ts';
import { normalizeLineEnds } from './use-provided-files.ts';

export type OriginalKind = 'skeletons' | 'given';

/** Where a course keeps the copy of a file in `labs/`. As `.txt`, no compiler reads it. */
export const nameOriginal = (file: string, kind: OriginalKind): string =>
  `grader/${file.replace(/^labs\/[^/]+\//, `$&originals/${kind}/`)}.txt`;

/** The way back; undefined if this is not such a copy. */
export function parseOriginalName(name: string): { file: string; kind: OriginalKind } | undefined {
  const [, folder, kind, file] =
    /^grader\/(labs\/[^/]+)\/originals\/(skeletons|given)\/(.+)\.txt$/.exec(name) ?? [];
  return folder ? { file: `${folder}/${file}`, kind: kind as OriginalKind } : undefined;
}

function readOriginal(file: string, kind: OriginalKind): string | undefined {
  const copy = path.join(ROOT, nameOriginal(file, kind));
  return fs.existsSync(copy) ? normalizeLineEnds(fs.readFileSync(copy, 'utf8')) : undefined;
}

/** The text that a student's file began as, such as `labs/lab1-rpc/client.ts`. */
export const findSkeleton = (file: string): string | undefined => readOriginal(file, 'skeletons');

/** The course's text of a skeleton or a given file. */
export const findOriginal = (file: string): string | undefined =>
  findSkeleton(file) ?? readOriginal(file, 'given');

/** Whether a file, wherever it is, has the text of a skeleton such as `labs/lab1-rpc/client.ts`. */
export const isSkeleton = (file: string, skeleton: string): boolean =>
  normalizeLineEnds(readPlainFile(path.resolve(ROOT, file)).text ?? '') === findSkeleton(skeleton);
