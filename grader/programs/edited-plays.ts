/**
 * Detects edits to a *play* (a demo from the notes). An edit may invalidate the play's conclusion.
 */
import fs from 'node:fs';
import path from 'node:path';
import { normalizeLineEnds } from '../util/normalize-line-ends.ts';
import { listWrittenNames } from '../util/list-folder.mjs';
import type { Lab } from '../kit/manifest.ts';
import { readPlainFile } from '../util/plain-file.ts';
import { ROOT, WORKSPACE } from '../course/paths.ts';
import { checksumText } from '../engine/parent/submission/provided-files.ts';

/** Maintained by `npm run check originals`. `init` regenerates it for the students' copy. */
export const PLAY_CHECKSUMS_FILE = 'grader/programs/plays.sha256';

/** File contents, by path relative to the course root. */
type Texts = ReadonlyMap<string, string>;

export function readPlayTexts({ folder }: Lab): Texts {
  const plays = `labs/${folder}/plays`;
  const fullPath = path.join(WORKSPACE, plays);
  const names = fs.existsSync(fullPath) ? listWrittenNames(fullPath) : [];
  return new Map(
    names.map((name) => [`${plays}/${name}`, readPlainFile(path.join(fullPath, name)).text ?? '']),
  );
}

/** Matches a whole `const x = definePlay({ id: 'ID', … });` statement, and captures the ID. */
const DEFINITION =
  /^(?:export )?const \w+ = define(?:Play|Experiment)\b\S*\n +id: '(.+?)'[^]*?^\}\);$/gm;

/**
 * Splits a file into one `FILE#ID` entry per play definition and a `FILE` entry for the rest, so
 * that editing one definition doesn't mark the file's other plays as edited.
 */
function splitIntoParts(file: string, source: string): Texts {
  const text = normalizeLineEnds(source);
  const definitions = [...text.matchAll(DEFINITION)].map(
    ([definition, id]) => [`${file}#${id}`, definition] as const,
  );
  return new Map([[file, text.replaceAll(DEFINITION, '')], ...definitions]);
}

const formatChecksum = (part: string, text: string): string => `${checksumText(text)} ${part}\n`;

export const formatPlayChecksums = (files: Iterable<readonly [string, string | Buffer]>): string =>
  [...files]
    .filter(([file]) => /^labs\/[^/]+\/plays\/[^/]+\.ts$/.test(file))
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([file, text]) => [...splitIntoParts(file, String(text))])
    .map(([part, text]) => formatChecksum(part, text))
    .join('');

/** Lists the files that mention a play or experiment, and the sibling files that they import. */
export function listFilesOfPlay(id: string, texts: Texts): string[] {
  const mentionsPlay = (text: string): boolean =>
    [`'${id}'`, `"${id}"`].some((name) => text.includes(name));
  const files = new Set([...texts].flatMap(([file, text]) => (mentionsPlay(text) ? file : [])));
  // Iteration also visits the files that are added along the way.
  for (const file of files)
    for (const [name] of texts.get(file)?.matchAll(/(?<=from ['"]\.\/)[^'"]+/g) ?? [])
      files.add(path.posix.join(path.posix.dirname(file), name));
  return [...files];
}

const readChecksums = (): string =>
  normalizeLineEnds(fs.readFileSync(path.join(ROOT, PLAY_CHECKSUMS_FILE), 'utf8'));

/** Returns a notice if a play was edited. Plays and files that the student added don't count. */
export function describePlayEdits(
  id: string,
  texts: Texts,
  checksums = readChecksums(),
): string | undefined {
  const files = listFilesOfPlay(id, texts);
  if (!files.some((file) => checksums.includes(` ${file}#${id}\n`))) return undefined;
  const isEdited = (file: string): boolean => {
    const parts = splitIntoParts(file, texts.get(file) ?? '');
    return [file, `${file}#${id}`]
      .filter((part) => checksums.includes(` ${part}\n`))
      .some((part) => !checksums.includes(formatChecksum(part, parts.get(part) ?? '')));
  };
  const edited = files.filter(isEdited).map((file) => `plays/${path.posix.basename(file)}`);
  if (edited.length === 0) return undefined;
  return `You have edited ${edited.join(' and ')}, so the original play's conclusion isn't shown.`;
}
