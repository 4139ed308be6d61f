import { UsageError } from '../../../util/usage-error.ts';
import { ROOT } from '../../../course/paths.ts';
import { createChecks, runChecks } from '../../../tools/check/index.ts';
import { checkOriginals } from '../../../tools/check/originals.ts';
import type { Check, Problem } from '../../../tools/problem.ts';
import { readTree } from '../../../tools/check/tree.ts';
import type { CommandLine } from '../../declarations/index.ts';
import { checkCommands } from './check-commands.ts';

const toWord = ({ name }: Check): string => name.replaceAll(' ', '-');

/** Overwrites the outdated originals, and says which files that changed. */
function fixOriginals(): Problem[] {
  const tree = readTree(ROOT);
  const written = new Set<string>();
  const write = (file: string, text: string): void => {
    tree.write(file, text);
    written.add(file);
  };
  const problems = checkOriginals({ ...tree, write }, true);

  if (written.size > 0)
    console.log(['Wrote these files. Commit them with your edits:', ...written].join('\n  '));
  else if (problems.length === 0) console.log('The originals were already up to date.');
  return problems;
}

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
      run: () =>
        fix && words.includes('originals') ? fixOriginals() : checkOriginals(readTree(ROOT), false),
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
