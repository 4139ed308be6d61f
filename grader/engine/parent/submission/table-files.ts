/** Finds and bundles the table-driven open (visible) tests, which call student code directly. */
import path from 'node:path';
import type { Plugin } from 'esbuild';
import type { Lab } from '../../../kit/manifest.ts';
import { labFolder, ROOT } from '../../../course/paths.ts';
import { rewriteImports } from './rewrite-imports.ts';
import { DISK, type SourceFiles } from '../../../util/source-files.ts';

export const TABLE_RUNNER = 'grader/engine/host/tasks/table-runner.ts';

/** Returns the paths of the open test files that import the student's code. */
export function findTableTestFiles(lab: Lab, parts = lab.parts, files = DISK): string[] {
  const folder = labFolder(lab);
  const isOfPart = (name: string): boolean =>
    name.endsWith('.test.ts') && parts.some(({ id }) => name.startsWith(`${id.toLowerCase()}-`));
  return files
    .list(folder)
    .filter(isOfPart)
    .map((name) => path.join(folder, name))
    .filter((file) => files.read(file).text?.includes("from './"));
}

/**
 * Returns a bundler plugin that builds a test file as if it were in the student's `folder`. It
 * stubs out `#kit`, and replaces vitest with `TABLE_RUNNER`, whose `start` runs the tests.
 */
export function useTestAsEntry(file: string, folder: string, files: SourceFiles): Plugin {
  // `import { a } from '#kit'` becomes `const a = () => ({});`.
  const withoutKit = (files.read(file).text ?? '').replaceAll(
    /^import \{([^}]*)\} from '#kit.*/gm,
    (_, names: string) => names.replaceAll(/\s*(\w+),?\s*/g, 'const $1 = () => ({});'),
  );
  const loader = { name: 'importAndRecord', from: 'vitest' } as const;
  const text = rewriteImports(withoutKit, file, folder, loader, files);
  const [entry, runner] = [path.join(folder, path.basename(file)), path.join(ROOT, TABLE_RUNNER)];
  const sources = new Map([
    [entry, `${text}\nexport { start } from 'vitest';`],
    [runner, files.read(runner).text ?? ''],
  ]);
  return {
    name: 'open-tests',
    setup(hooks) {
      hooks.onResolve({ filter: /.*/ }, ({ path: requested, kind }) =>
        kind === 'entry-point'
          ? { path: entry }
          : requested === 'vitest'
            ? { path: runner }
            : undefined,
      );
      hooks.onLoad({ filter: /.*/ }, ({ path: requested }) => {
        const contents = sources.get(requested);
        return contents === undefined ? undefined : { contents, loader: 'ts' };
      });
    },
  };
}
