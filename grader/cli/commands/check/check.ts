import fs from 'node:fs';
import path from 'node:path';
import { toPosixPath } from '../../../util/to-posix-path.ts';
import { UsageError } from '../../../util/usage-error.ts';
import { ROOT } from '../../../course/paths.ts';
import { createChecks, runChecks } from '../../../tools/check/index.ts';
import { checkOriginals } from '../../../tools/check/originals.ts';
import type { Check, Problem } from '../../../tools/problem.ts';
import { readTree } from '../../../tools/check/tree.ts';
import { resolveTypedPath } from '../../args/typed-path.ts';
import type { CommandLine } from '../../declarations/index.ts';
import { checkCommands } from './check-commands.ts';

const toWord = ({ name }: Check): string => name.replaceAll(' ', '-');

/** Returns a typed file's path in the course. @throws UsageError */
function findLabFile(typed: string): string {
  const file = toPosixPath(path.relative(ROOT, resolveTypedPath(typed)));
  if (
    file.startsWith('labs/') &&
    fs.statSync(path.join(ROOT, file), { throwIfNoEntry: false })?.isFile()
  )
    return file;
  throw new UsageError(`${typed} is not a file in labs/. Name each skeleton that you have edited.`);
}

/** Overwrites the outdated originals, and says which files that changed. */
function fixOriginals(named: readonly string[]): Problem[] {
  const tree = readTree(ROOT);
  const written = new Set<string>();
  const write = (file: string, text: string): void => {
    tree.write(file, text);
    written.add(file);
  };
  const problems = checkOriginals({ ...tree, write }, true, named);

  if (written.size > 0)
    console.log(['Wrote these files. Commit them with your edits:', ...written].join('\n  '));
  else if (problems.length === 0) console.log('The originals were already up to date.');
  return problems;
}

/** `npm run check [NAME…] [-- --fix]` runs the repository checks described in CONTRIBUTING.md. */
export function checkCommand({ words: typed, flags }: CommandLine<'check'>): Promise<number> {
  const { fix = false } = flags;
  const fixesOriginals = fix && typed.includes('originals');
  const files = fixesOriginals ? typed.filter((word) => /[./\\]/.test(word)) : [];
  const words = typed.filter((word) => !files.includes(word));
  const named = files.map(findLabFile);
  // tsc, tsgolint and esbuild are written in Go, and spend a quarter of their time on its GC.
  process.env['GOGC'] ??= '400';
  const all = [
    // A plain `--fix` is for the pages, and leaves the originals alone.
    {
      name: 'originals',
      run: () => (fixesOriginals ? fixOriginals(named) : checkOriginals(readTree(ROOT), false)),
    },
    ...createChecks(fix),
    { name: 'commands', run: () => checkCommands(readTree(ROOT), fix ? ROOT : undefined) },
  ];
  const names = all.map(toWord);
  const unknown = words.find((word) => !names.includes(word));
  if (unknown !== undefined)
    throw new UsageError(`There is no check "${unknown}". The checks are ${names.join(', ')}.`);
  return runChecks(words.length > 0 ? all.filter((one) => words.includes(toWord(one))) : all);
}
