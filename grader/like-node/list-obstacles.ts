/**
 * Lists the Node features that a program uses but the sandbox lacks. Running the program would
 * reveal only the first one.
 */
import fs from 'node:fs';
import path from 'node:path';
import type { Plugin } from 'esbuild';
import { escapeControlChars } from '../util/escape-control-chars.ts';
import { NODE_MODULES } from '../engine/language/assert.ts';
import { NODE_GLOBALS } from '../engine/language/ambient-globals.ts';
import { readApprovedFiles } from '../engine/parent/bundle/approved-files.ts';
import { AS_SCRIPT } from '../engine/parent/bundle/bundle-submission.ts';
import { BundleSyntax } from '../engine/parent/bundle/bundle-syntax.ts';
import { findFile, isInside } from '../util/find-file.ts';
import { findInBundle } from '../engine/parent/bundle/find-in-bundle.ts';
import { runBundler } from '../engine/parent/bundle/run-bundler.ts';
import { StackMapper } from '../engine/parent/bundle/stack-mapper.ts';
import { listLabFiles } from '../engine/parent/submission/dependency-labs.ts';
import type { Lab } from '../kit/manifest.ts';

/**
 * The bundler adds this prefix to each reference to one of `GLOBALS`, so that we can find the
 * references in its output. Local variables with the same names aren't prefixed.
 */
const PREFIX = '$ofNode.';
const GLOBALS = [...NODE_GLOBALS, 'Math.random', 'Date', 'Function', 'global'];
/** Matches a prefixed global, such as `$ofNode.fetch`, or a package import: `require("fs")`. */
const USE = /\$ofNode\.(Date\.now|Date\(\)|Math\.random|(?!Date)\w+)|require\("([^".#][^"]*)"\)/g;

/** An esbuild plugin that follows only imports inside `folder`, and approves them for bundling. */
const stayInFolder = (folder: string, approved: Set<string>, onRequire: () => void): Plugin => ({
  name: 'own-files',
  setup(hooks) {
    hooks.onResolve({ filter: /.*/ }, ({ path: specifier, resolveDir, kind }) => {
      if (kind === 'require-call') onRequire();
      const target = path.resolve(resolveDir, specifier);
      const file =
        specifier.startsWith('.') && isInside(target, folder) ? findFile(target) : undefined;
      if (!file || !/\.[cm]?[jt]s$/.test(file) || !isInside(fs.realpathSync(file), folder))
        return { path: specifier, external: true };
      approved.add(file);
      return { path: file };
    });
  },
});

/** Returns each feature with the line of its first use, or nothing if the program doesn't build. */
export async function listUnsupportedFeatures(lab: Lab, entry: string): Promise<string[]> {
  const folder = fs.realpathSync(path.dirname(entry));
  const imports = listLabFiles(lab).written.map((file) => `export * from './${file}';`);
  const approved = new Set<string>();
  const features = new Map<string, string>();
  const built = await runBundler(() => ({
    ...AS_SCRIPT,
    stdin: { contents: imports.join('\n'), resolveDir: folder },
    platform: 'neutral',
    define: Object.fromEntries(GLOBALS.map((name) => [name, PREFIX + name])),
    plugins: [
      stayInFolder(folder, approved, () => features.set('CommonJS', 'CommonJS')),
      readApprovedFiles({ approved, texts: new Map() }),
    ],
    tsconfigRaw: {},
  })).catch(() => undefined);
  const [map, code] = built?.outputFiles.map(({ text }) => text) ?? [];
  if (map === undefined || code === undefined) return [];
  const mapper = new StackMapper(map);
  const syntax = new BundleSyntax(code);
  for (const { match, place } of findInBundle(code, USE, (...at) => mapper.originalPlace(...at))) {
    if (!syntax.isInIdentifier(match.index)) continue;
    const name = match[1] ?? `"${match[2]}"`;
    if (place && !features.has(name) && !Object.hasOwn(NODE_MODULES, match[2] ?? ''))
      features.set(name, `${name} (${path.basename(place.file)}:${place.line})`);
  }
  return escapeControlChars([...features.values()]);
}
