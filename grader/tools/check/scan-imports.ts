import path from 'node:path';
import { build, type BuildFailure, type Plugin } from 'esbuild';
import type { Problem } from '../problem.ts';
import type { FileTree } from './tree.ts';

export type Import = {
  readonly file: string;
  readonly line: number;
  /** The specifier as written in the source. */
  readonly specifier: string;
  /** A path in the repository, `#alias`, `node:name` or `npm:name`. */
  readonly target: string;
  /** Whether this is an `import type`, which is erased at compile time. */
  readonly typeOnly: boolean;
  /** Whether this is a call of `import()`. */
  readonly isDynamic: boolean;
};

/**
 * Works around two esbuild behaviors. It erases `import type` before resolving, so we turn those
 * into ordinary imports with a `type:` prefix. It also expands a computed `import()` to every file
 * that could match, so we hide those.
 */
const prepareImportsForScan = (source: string): string =>
  source
    .replace(
      /^(import|export) type (?=[{*\w])([^'";]*?\bfrom\s*)(['"])/gm,
      (whole, word: string, names: string, quote: string) =>
        word === 'export' && !/^[{*]/.test(names) ? whole : `${word} ${names}${quote}type:`,
    )
    .replace(/\bimport\((?!\s*(['"])[^'"]*\1\s*\))/g, 'computed(');

/** Lists the files' imports by parsing them with esbuild and marking every import as external. */
export async function scanImports(
  files: readonly string[],
  tree: FileTree,
): Promise<{ found: Import[]; problems: Problem[] }> {
  const found: Import[] = [];
  const problems = await build({
    entryPoints: [...files],
    bundle: true,
    write: false,
    outdir: 'nowhere',
    format: 'esm',
    target: 'es2023',
    logLevel: 'silent',
    // Keep imports that are used only as types, since they are dependencies too.
    tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
    plugins: [collectImports(tree, found)],
  }).then(() => [], toProblems);
  return { found, problems };
}

function collectImports(tree: FileTree, found: Import[]): Plugin {
  return {
    name: 'collect-imports',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /.*/ }, ({ kind, importer, path: written }) => {
        // esbuild adds `./` to entry points that exist on disk.
        if (kind === 'entry-point') {
          return { path: path.posix.normalize(written), namespace: 'tree' };
        }
        const specifier = written.replace(/^type:/, '');
        const line = findLine(tree.read(importer), specifier);
        const target = resolveTarget(importer, specifier);
        const typeOnly = specifier !== written;
        const isDynamic = kind === 'dynamic-import';
        found.push({ file: importer, line, specifier, target, typeOnly, isDynamic });
        return { path: written, external: true };
      });
      onLoad({ filter: /.*/, namespace: 'tree' }, ({ path: file }) => ({
        loader: 'ts',
        contents: prepareImportsForScan(tree.read(file)),
      }));
    },
  };
}

const toProblems = ({ errors }: BuildFailure): Problem[] =>
  errors.map(({ text, location }) => ({
    file: location?.file.replace(/^tree:/, '') ?? 'esbuild',
    ...(location && { line: location.line }),
    text: `cannot be read: ${text}`,
  }));

function findLine(source: string, specifier: string): number {
  const at = Math.max(source.indexOf(`'${specifier}'`), source.indexOf(`"${specifier}"`));
  return at < 0 ? 1 : source.slice(0, at).split('\n').length;
}

function resolveTarget(file: string, specifier: string): string {
  if (specifier.startsWith('.')) return path.posix.join(path.posix.dirname(file), specifier);
  return /^(#|node:)/.test(specifier) ? specifier : `npm:${specifier}`;
}
