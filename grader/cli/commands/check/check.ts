import { UsageError } from '../../../engine/base/usage-error.ts';
import { ROOT } from '../../../engine/paths.ts';
import { createChecks, runChecks } from '../../../tools/check/index.ts';
import { checkOriginals } from '../../../tools/check/originals.ts';
import type { Check } from '../../../tools/check/problem.ts';
import { readTree } from '../../../tools/check/tree.ts';
import type { CommandLine } from '../declarations/index.ts';
import { checkCommands } from './check-commands.ts';

const toWord = ({ name }: Check): string => name.replaceAll(' ', '-');

/** `npm run check [NAME…] [-- --fix]` runs the repository checks described in CONTRIBUTING.md. */
export function checkCommand({ words, flags }: CommandLine<'check'>): Promise<number> {
  const { fix = false } = flags;
  // tsc, tsgolint and esbuild are written in Go, and spend a quarter of their time on its GC.
  process.env['GOGC'] ??= '400';
  const all = [
    // Fix `originals` only if it's named explicitly. Otherwise, a plain `--fix` could save a
    // student's work as the starter code.
    {
      name: 'originals',
      run: () => checkOriginals(readTree(ROOT), fix && words.includes('originals')),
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
