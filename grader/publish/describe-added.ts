/** Tells an instructor which of the files that they added were published, and which weren't. */
import fs from 'node:fs';
import path from 'node:path';
import { JOURNAL } from '../course/paths.ts';
import { escapeControlChars } from '../util/escape-control-chars.ts';
import { findPrivatePlace } from './private-files.ts';

const MAX_LINES = 20;

/** Finds the folder that directly holds the most names, or else the most in its subfolders. */
function findFullestFolder(names: readonly string[]): string | undefined {
  for (let folders = names; folders.length > 0;) {
    folders = folders.map((name) => path.posix.dirname(name)).filter((name) => name !== '.');
    const counts = new Map<string, number>();
    for (const folder of folders) counts.set(folder, (counts.get(folder) ?? 0) + 1);
    const [fullest] = [...counts].toSorted(([, first], [, second]) => second - first);
    if (fullest && fullest[1] > 1) return `${fullest[0]}/`;
  }
  return undefined;
}

/** Lists files on indented lines. In a long list, a folder with many of them gets one line. */
export function listBriefly(files: readonly string[]): string[] {
  let names = files.toSorted();
  while (names.length > MAX_LINES) {
    const folder = findFullestFolder(names);
    if (folder === undefined) break;
    names = [...new Set(names.map((name) => (name.startsWith(folder) ? folder : name)))];
  }
  const describe = (name: string): string =>
    name.endsWith('/')
      ? `${files.filter((file) => file.startsWith(name)).length} files in ${name}`
      : name;
  const lines = names.slice(0, MAX_LINES).map((name) => `  ${escapeControlChars(describe(name))}`);
  return names.length > MAX_LINES ? [...lines, `  … and ${names.length - MAX_LINES} more`] : lines;
}

export const describeIncluded = (files: readonly string[]): string[] =>
  files.length === 0
    ? []
    : [
        'These added files are included, because a page or code refers to them:',
        // Never shortened, since this list is the only guard against a mistaken link.
        ...files.toSorted().map((file) => `  ${escapeControlChars(file)}`),
      ];

/**
 * Names the `added` files in `home` that aren't `included`, but that a link could bring in. A
 * student's journal isn't meant for others, so it's left out without a suggestion.
 */
export function describeUnlinked(
  home: string,
  added: readonly string[],
  included: readonly string[],
): string[] {
  // A link may reach a file through a symbolic link or, on some disks, in different letter case.
  const identify = (file: string): string => fs.realpathSync.native(path.join(home, file));
  const reached = new Set(
    included.filter((file) => fs.existsSync(path.join(home, file))).map(identify),
  );
  const unlinked = added.filter(
    (file) =>
      file !== JOURNAL &&
      !reached.has(identify(file)) &&
      (file.includes('/') || !findPrivatePlace(home, file)),
  );
  if (unlinked.length === 0) return [];
  return [
    'These added files were left out. To include one, link to it from a page that students get:',
    ...listBriefly(unlinked),
  ];
}
