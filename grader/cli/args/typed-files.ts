import fs from 'node:fs';
import path from 'node:path';
import { toPosixPath } from '../../util/to-posix-path.ts';
import { UsageError } from '../../util/usage-error.ts';
import { resolveTypedPath } from './typed-path.ts';
import { listFolder } from '../../util/list-folder.mjs';

export type TypedFile = { readonly name: string; readonly file: string };

/** Expands `*` in a file name, for shells that don't expand globs themselves. */
function expandPattern(typed: string): TypedFile[] {
  const folder = resolveTypedPath(path.dirname(typed));
  const escaped = path.basename(typed).replaceAll(/[.+?^${}()|[\]\\]/g, String.raw`\$&`);
  const pattern = new RegExp(`^${escaped.replaceAll('*', '.*')}$`);
  const entries = fs.existsSync(folder) ? listFolder(folder) : [];
  return entries
    .filter((entry) => entry.stats.isFile() && pattern.test(entry.name))
    .map(({ name }) => ({
      name: path.posix.join(toPosixPath(path.dirname(typed)), name),
      file: path.join(folder, name),
    }))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

/** Resolves file arguments and globs, removing duplicates. @throws UsageError */
export function findTypedFiles(words: readonly string[]): TypedFile[] {
  const files = words.flatMap((word) => {
    const file = resolveTypedPath(word);
    if (!word.includes('*') || fs.existsSync(file)) return [{ name: word, file }];
    const found = expandPattern(word);
    if (found.length === 0) throw new UsageError(`No files match ${word}.`);
    return found;
  });
  return [...new Map(files.map((one) => [one.file, one])).values()];
}
