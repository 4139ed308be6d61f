/** Selects and bundles a lab's mechanical (automatically generated) mutants. */
import assert from 'node:assert';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { build } from 'esbuild';
import { listWrittenNames } from '../../util/list-folder.mjs';
import { EXPORTS_VARIABLE } from '../../engine/language/evaluate.ts';
import { ROOT, solutionEntry, solutionFolder } from '../../course/paths.ts';
import { LABS, type Lab } from '../../labs/index.ts';
import { findMutations, type Mutation } from './find-mutations.ts';

/** How many mutations to sample per lab, in addition to all statement deletions. */
export const SAMPLE_SIZE = 40;

/** The contents of a solution's files, keyed by file name. */
export type Sources = ReadonlyMap<string, string>;

export function readSolution(lab: Lab): Sources {
  const folder = solutionFolder(lab);
  const files = listWrittenNames(folder).filter((file) => file.endsWith('.ts'));
  const read = (file: string): string => fs.readFileSync(path.join(folder, file), 'utf8');
  return new Map(files.toSorted().map((file) => [file, read(file)]));
}

/**
 * Selects all statement deletions, plus a sample spread evenly over the other kinds of mutation.
 * Sampling by the hash of the ID keeps the selection mostly stable when the solution is edited.
 */
export function chooseMutations(sources: Sources): Mutation[] {
  const all = [...sources].flatMap(([file, text]) => findMutations(file, text));
  const drawn = all
    .filter(({ kind }) => kind !== 'delete')
    .map((mutation) => ({ mutation, lot: createHash('sha256').update(mutation.id).digest('hex') }))
    .toSorted((a, b) => (a.lot < b.lot ? -1 : 1))
    .map(({ mutation }) => mutation);
  const rank = (one: Mutation): number =>
    drawn.filter(({ kind }) => kind === one.kind).indexOf(one);
  const sample = new Set(drawn.toSorted((a, b) => rank(a) - rank(b)).slice(0, SAMPLE_SIZE));
  return all.filter((one) => one.kind === 'delete' || sample.has(one));
}

/** Stubs out `node:assert`. Students' code lacks our assertions, so they must not kill mutants. */
const NO_ASSERTIONS = `const pass = () => {};
for (const name of ${JSON.stringify(Object.keys(assert))}) pass[name] = pass;
export default pass;`;

/** Bundles the solution into one script for a host, reading its files from `sources`. */
export async function bundleSolution(lab: Lab, sources: Sources): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [solutionEntry(lab)],
    absWorkingDir: ROOT,
    bundle: true,
    write: false,
    format: 'iife',
    globalName: EXPORTS_VARIABLE,
    platform: 'neutral',
    target: 'es2023',
    logLevel: 'silent',
    tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
    plugins: [
      {
        name: 'changed-solution',
        setup(hooks) {
          hooks.onResolve({ filter: /^#/ }, ({ path: name }) => {
            const lower = LABS.find(({ id }) => name === `#${id}`);
            return lower ? { path: solutionEntry(lower) } : { external: true, sideEffects: false };
          });
          hooks.onResolve({ filter: /^node:assert/ }, () => ({ path: 'off', namespace: 'assert' }));
          hooks.onLoad({ filter: /^off$/, namespace: 'assert' }, () => ({
            contents: NO_ASSERTIONS,
          }));
          hooks.onLoad({ filter: /solutions/ }, ({ path: file }) => {
            const contents = sources.get(path.relative(solutionFolder(lab), file));
            return contents === undefined ? undefined : { contents, loader: 'ts' };
          });
        },
      },
    ],
  });
  return outputFiles[0]?.text ?? '';
}
