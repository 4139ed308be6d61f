import fs from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import path from 'node:path';
import type { OnResolveArgs, OnResolveResult, Plugin, PluginBuild } from 'esbuild';
import { NODE_MODULES } from '../engine/language/assert.ts';
import { findFile, realPath } from '../util/find-file.ts';
import type { Dependencies } from '../engine/parent/bundle/program-folder.ts';
import { ROOT } from '../course/paths.ts';

export const RUNTIME = path.join(ROOT, 'grader/like-node/runtime');

/** The npm packages that replace Node's built-in modules. runtime/modules.ts extends them. */
const PACKAGES: Readonly<Record<string, string>> = {
  buffer: 'buffer/',
  events: 'events/',
  path: 'path-browserify',
  'path/posix': 'path-browserify',
  stream: 'readable-stream/lib/stream.js',
  string_decoder: 'string_decoder/',
  url: 'url/',
  util: 'util/',
};

/** Marks this plugin's own `resolve` calls, to avoid infinite recursion. */
const NESTED = Symbol('inner');

/** Lists the names of the functions in a real Node module, including those under `promises`. */
function listFunctions(name: string): string[] {
  const list = (real: object): string[] =>
    Object.entries(Object.getOwnPropertyDescriptors(real))
      // Don't call getters, which can print warnings. Capitalized getters return classes.
      .filter(([key, { value, get }]) => typeof value === 'function' || (get && /^[A-Z]/.test(key)))
      .map(([key]) => key);
  const real = createRequire(path.join(ROOT, 'package.json'))(name) as { promises?: object };
  return [...list(real), ...list(real.promises ?? {}).map((key) => `promises.${key}`)];
}

function shimSource(name: string, packages: string): string {
  const shim = PACKAGES[name];
  const file = shim && createRequire(path.join(packages, 'package.json')).resolve(shim);
  const base = file ? `require(${JSON.stringify(file)})` : '{}';
  const args = [name, listFunctions(`node:${name}`)].map((arg) => JSON.stringify(arg));
  return `module.exports = require('./modules.ts').completeModule(${args.join()}, ${base});`;
}

/** Generates a module that throws. As in Node, a missing package fails only when it's required. */
const throwingSource = (name: string): string =>
  `throw Object.assign(new Error(${JSON.stringify(`Cannot find module '${name}'`)}), ` +
  "{ code: 'MODULE_NOT_FOUND' });";

const addonStubSource = (name: string): string =>
  `module.exports = require('./life.ts').refuse(${JSON.stringify(`The native addon ${name}`)});`;

const toModule = (name: string, text: string): OnResolveResult => ({
  path: name,
  namespace: 'like-node',
  pluginData: text,
});

/** Whether `file` belongs to a native addon, which would search the disk as soon as it's loaded. */
function isNativeAddon(file: string): boolean {
  const root = /^.*[\\/]node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/.exec(file)?.[0];
  return file.endsWith('.node') || (!!root && fs.existsSync(path.join(root, 'binding.gyp')));
}

async function findModule(
  hooks: PluginBuild,
  request: OnResolveArgs,
): Promise<OnResolveResult | null> {
  const { path: specifier, kind, resolveDir, importer } = request;
  // Fast path for plain relative imports, because each `resolve` call is slow.
  if (/^\.(?!.*\.node$)/.test(specifier) && findFile(path.resolve(resolveDir, specifier)))
    return null;
  const resolved = await hooks.resolve(specifier, {
    kind,
    resolveDir,
    importer,
    pluginData: NESTED,
  });
  if (isNativeAddon(resolved.path)) return toModule(specifier, addonStubSource(specifier));
  const isMissing = resolved.errors.length > 0 && kind !== 'import-statement';
  return isMissing ? toModule(specifier, throwingSource(specifier)) : null;
}

/**
 * An esbuild plugin that resolves modules as Node does, but uses shims for built-in modules.
 * @param labs the programs for the labs that this one depends on, imported as `#lab3` and so on
 * @param packages the folder whose node_modules contains the shims
 */
export const resolveLikeNode = (entry: string, labs: Dependencies, packages: string): Plugin => ({
  name: 'like-node',
  setup(hooks) {
    hooks.onResolve({ filter: /.*/ }, (request) => {
      const { path: specifier, kind, importer, pluginData } = request;
      const labEntry = specifier.startsWith('#') ? labs[specifier.slice(1)]?.entry : undefined;
      if (pluginData === NESTED) return undefined;
      if (specifier === entry || labEntry) return { path: realPath(labEntry ?? entry) };
      if (specifier === '#harness' || Object.hasOwn(NODE_MODULES, specifier))
        return { path: specifier, external: true };
      const bareName = specifier.replace(/^node:/, '');
      if (isBuiltin(specifier)) return toModule(`node:${bareName}`, shimSource(bareName, packages));
      if (specifier === 'event-target-shim' && importer.startsWith(RUNTIME))
        return hooks.resolve(specifier, { kind, resolveDir: packages, pluginData: NESTED });
      return findModule(hooks, request);
    });
    hooks.onLoad({ filter: /.*/, namespace: 'like-node' }, ({ pluginData }) => ({
      contents: pluginData as string,
      resolveDir: RUNTIME,
    }));
  },
});
