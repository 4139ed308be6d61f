/** Finds and bundles the table-driven open (visible) tests, which call student code directly. */
import fs from 'node:fs';
import path from 'node:path';
import type { Plugin } from 'esbuild';
import type { Lab } from '../../../kit/manifest.ts';
import { readPlainFile } from '../../../util/plain-file.ts';
import { labFolder, ROOT } from '../../../course/paths.ts';
import { rewriteImports } from './rewrite-imports.ts';

export const TABLE_RUNNER = 'grader/engine/host/tasks/table-runner.ts';

/** Returns the paths of the open test files that import the student's code. */
export function findTableTestFiles(lab: Lab, parts = lab.parts): string[] {
  const folder = labFolder(lab);
  const isOfPart = (name: string): boolean =>
    name.endsWith('.test.ts') && parts.some(({ id }) => name.startsWith(`${id.toLowerCase()}-`));
  return (fs.existsSync(folder) ? fs.readdirSync(folder) : [])
    .filter(isOfPart)
    .map((name) => path.join(folder, name))
    .filter((file) => readPlainFile(file).text?.includes("from './"));
}

/**
 * Returns a bundler plugin that builds a test file as if it were in the student's `folder`. It
 * stubs out `#kit`, and replaces vitest with `TABLE_RUNNER`, whose `start` runs the tests.
 */
export function useTestAsEntry(file: string, folder: string): Plugin {
  // `import { a } from '#kit'` becomes `const a = () => ({});`.
  const withoutKit = (readPlainFile(file).text ?? '').replaceAll(
    /^import \{([^}]*)\} from '#kit.*/gm,
    (_, names: string) => names.replaceAll(/\s*(\w+),?\s*/g, 'const $1 = () => ({});'),
  );
  const text = rewriteImports(withoutKit, file, folder, {
    name: 'importAndRecord',
    from: 'vitest',
  });
  const [entry, runner] = [path.join(folder, path.basename(file)), path.join(ROOT, TABLE_RUNNER)];
  const sources = new Map([
    [entry, `${text}\nexport { start } from 'vitest';`],
    [runner, readPlainFile(runner).text ?? ''],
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
