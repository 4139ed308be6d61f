/**
 * Reads the original *skeletons* (starter files) and *given files* (which students don't edit). The
 * course keeps copies because `labs/` can change. `npm run check originals` maintains them.
 */
import fs from 'node:fs';
import path from 'node:path';
import { normalizeLineEnds } from '../util/normalize-line-ends.ts';
import { ROOT } from './paths.ts';
import { readPlainFile } from '../util/plain-file.ts';

export type OriginalKind = 'skeletons' | 'given';

/**
 * Given a file in `labs/`, returns the path where the course keeps its original. The `.txt` suffix
 * makes compilers ignore the original.
 */
export const toOriginalPath = (file: string, kind: OriginalKind): string =>
  `grader/${file.replace(/^labs\/[^/]+\//, `$&originals/${kind}/`)}.txt`;

/** The inverse of `toOriginalPath`. Returns undefined if `name` isn't the path of a copy. */
export function parseOriginalName(name: string): { file: string; kind: OriginalKind } | undefined {
  const [, folder, kind, file] =
    /^grader\/(labs\/[^/]+)\/originals\/(skeletons|given)\/(.+)\.txt$/.exec(name) ?? [];
  return folder ? { file: `${folder}/${file}`, kind: kind as OriginalKind } : undefined;
}

function readOriginal(file: string, kind: OriginalKind): string | undefined {
  const copy = path.join(ROOT, toOriginalPath(file, kind));
  return fs.existsSync(copy) ? normalizeLineEnds(fs.readFileSync(copy, 'utf8')) : undefined;
}

/** Returns the skeleton for a path such as `labs/lab1-rpc/client.ts`. */
export const findSkeleton = (file: string): string | undefined => readOriginal(file, 'skeletons');

export const findOriginal = (file: string): string | undefined =>
  findSkeleton(file) ?? readOriginal(file, 'given');

/** Returns a given file's original text. The browser has no copies, as its `labs/` can't change. */
export const readGivenFile = (file: string): string =>
  readOriginal(file, 'given') ?? normalizeLineEnds(fs.readFileSync(path.join(ROOT, file), 'utf8'));

/** Returns the path of the archive that has the earlier versions of a file in `labs/`. */
export const toArchivePath = (file: string): string =>
  `grader/${path.dirname(file)}/originals/released.jsonl`;

const cache = new Map<string, readonly (readonly [name: string, text: string])[]>();

/** Returns the contents of every released version of a starter file or course-provided file. */
export function listReleasedTexts(file: string): string[] {
  const archive = path.join(ROOT, toArchivePath(file));
  if (!cache.has(archive)) {
    const lines = fs.existsSync(archive) ? fs.readFileSync(archive, 'utf8').match(/^\[.*\]/gm) : [];
    cache.set(archive, lines?.map((line) => JSON.parse(line) as [string, string]) ?? []);
  }
  return (cache.get(archive) ?? []).flatMap(([name, text]) =>
    name === path.basename(file) ? [text] : [],
  );
}

/** Returns all versions of a file that count as unedited: the current one, then past releases. */
export const listOriginalTexts = (file: string): string[] =>
  [findOriginal(file) ?? [], listReleasedTexts(file)].flat();

/** Whether `text` is an untouched copy of a file such as `labs/lab1-rpc/client.ts`. */
export const isOriginalText = (file: string, text: string | undefined): boolean =>
  text !== undefined && listOriginalTexts(file).includes(normalizeLineEnds(text));

/** Whether the file at path `file` is an unedited copy of `skeleton`, a path in `labs/`. */
export const isSkeleton = (file: string, skeleton: string): boolean =>
  isOriginalText(skeleton, readPlainFile(path.resolve(ROOT, file)).text);

/**
 * Maps every unedited version of a file to the same text, so that a course update doesn't look like
 * an edit by the student.
 */
export const toStableText = (file: string, text: string): string =>
  (isOriginalText(file, text) ? listReleasedTexts(file)[0] : undefined) ?? text;
