/** Tells the files that belong to a lab from those that someone added while solving it. */
import fs from 'node:fs';
import path from 'node:path';
import { STRING_OR_COMMENT } from '../util/string-or-comment.ts';
import { toPosixPath } from '../util/to-posix-path.ts';
import { listWrittenNames } from '../util/list-folder.mjs';
import { decodePage, isCode } from '../course/locate-file.ts';
import { findOriginal } from '../course/skeletons.ts';
import { ROOT } from '../course/paths.ts';
import type { Lab } from '../labs/index.ts';
import { listLinkedFiles } from './link-target.ts';

const PLAY = /^labs\/[^/]+\/(play\.ts$|plays\/)/;
const RELATIVE_IMPORT = /(?<=\b(?:from|import|require)[\s(]*['"])\.\.?\/[^'"\n]+/g;

/** Whether a file in a lab's folder is an open test or a play (demo), which always ship. */
export const isTestOrPlay = (file: string): boolean =>
  file.endsWith('.test.ts') || (PLAY.test(file) && isCode(file));

const removeComments = (code: string): string =>
  code.replace(STRING_OR_COMMENT, (text, quote?: string) => (quote ? text : ' '));

const removeExtension = (file: string): string => file.replace(/(\/index)?\.[cm]?[jt]s$/, '');

/** Lists `roots`, and those of `files` that they import, directly or not. */
function listImported(
  roots: readonly string[],
  files: readonly string[],
  read: (file: string) => string,
): Set<string> {
  const reached = new Set(roots);
  // Iteration also visits the files that are added along the way.
  for (const file of reached)
    for (const [specifier] of removeComments(read(file)).matchAll(RELATIVE_IMPORT)) {
      const wanted = removeExtension(path.posix.join(path.posix.dirname(file), specifier));
      for (const other of files) if (removeExtension(other) === wanted) reached.add(other);
    }
  return reached;
}

/**
 * Lists the code in a lab's folder that may be published: its tests, and its originals,
 * plays and linked files with what they import. A link isn't enough to publish a
 * file that someone's solution imports.
 */
export function listPublishableCode(lab: Lab): string[] {
  const prefix = `labs/${lab.folder}/`;
  const folder = path.join(ROOT, prefix);
  const files = (fs.existsSync(folder) ? listWrittenNames(folder, { recursive: true }) : [])
    .filter((name) => fs.statSync(path.join(folder, name), { throwIfNoEntry: false })?.isFile())
    .map((name) => prefix + toPosixPath(name));
  const read = (file: string): string =>
    files.includes(file) ? decodePage(fs.readFileSync(path.join(ROOT, file))) : '';
  const readAsShipped = (file: string): string => findOriginal(file) ?? read(file);

  const originals = files.filter((file) => findOriginal(file) !== undefined);
  const plays = files.filter((file) => PLAY.test(file) && isCode(file));
  const needed = listImported([...originals, ...plays], files, readAsShipped);

  const assignment = `${prefix}README.md`;
  const linked = listLinkedFiles(read(assignment), assignment).filter(isCode);
  const wanted = listImported(linked, files, readAsShipped);
  const skeletons = lab.parts.flatMap((part) => part.files.map((name) => prefix + name));
  const inProgram = listImported(skeletons, files, read);

  return files.filter(
    (file) => isTestOrPlay(file) || needed.has(file) || (wanted.has(file) && !inProgram.has(file)),
  );
}
