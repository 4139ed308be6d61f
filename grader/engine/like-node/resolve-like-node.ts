import fs from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import path from 'node:path';
import type { OnResolveArgs, OnResolveResult, Plugin, PluginBuild } from 'esbuild';
import { NODE_MODULES } from '../language/assert.ts';
import { findFile, realPath } from '../loader/find-file.ts';
import type { LowerPrograms } from '../loader/program-folder.ts';
import { ROOT } from '../paths.ts';

export const RUNTIME = path.join(ROOT, 'grader/engine/like-node/runtime');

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
const INNER = Symbol('inner');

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

function writeModule(name: string, packages: string): string {
  const from = PACKAGES[name];
  const file = from && createRequire(path.join(packages, 'package.json')).resolve(from);
  const base = file ? `require(${JSON.stringify(file)})` : '{}';
  const facts = [name, listFunctions(`node:${name}`)].map((one) => JSON.stringify(one));
  return `module.exports = require('./modules.ts').completeModule(${facts.join()}, ${base});`;
}

/** Generates a module that throws. As in Node, a missing package fails only when it's required. */
const writeMissing = (name: string): string =>
  `throw Object.assign(new Error(${JSON.stringify(`Cannot find module '${name}'`)}), ` +
  "{ code: 'MODULE_NOT_FOUND' });";

const writeAddonStub = (name: string): string =>
  `module.exports = require('./life.ts').refuse(${JSON.stringify(`The native addon ${name}`)});`;

const generate = (name: string, text: string): OnResolveResult => ({
  path: name,
  namespace: 'like-node',
  pluginData: text,
});

/** Whether `file` belongs to a native addon, which would search the disk as soon as it's loaded. */
function isNativeAddon(file: string): boolean {
  const home = /^.*[\\/]node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/.exec(file)?.[0];
  return file.endsWith('.node') || (!!home && fs.existsSync(path.join(home, 'binding.gyp')));
}

async function findModule(
  hooks: PluginBuild,
  request: OnResolveArgs,
): Promise<OnResolveResult | null> {
  const { path: wanted, kind, resolveDir, importer } = request;
  // Fast path for plain relative imports, because each `resolve` call is slow.
  if (/^\.(?!.*\.node$)/.test(wanted) && findFile(path.resolve(resolveDir, wanted))) return null;
  const found = await hooks.resolve(wanted, { kind, resolveDir, importer, pluginData: INNER });
  if (isNativeAddon(found.path)) return generate(wanted, writeAddonStub(wanted));
  const isMissing = found.errors.length > 0 && kind !== 'import-statement';
  return isMissing ? generate(wanted, writeMissing(wanted)) : null;
}

/** An esbuild plugin that resolves modules as Node does, but uses shims for built-in modules. */
export const resolveLikeNode = (entry: string, lower: LowerPrograms, packages: string): Plugin => ({
  name: 'like-node',
  setup(hooks) {
    hooks.onResolve({ filter: /.*/ }, (request) => {
      const { path: wanted, kind, importer, pluginData } = request;
      const below = wanted.startsWith('#') ? lower[wanted.slice(1)]?.entry : undefined;
      if (pluginData === INNER) return undefined;
      if (wanted === entry || below) return { path: realPath(below ?? entry) };
      if (wanted === '#harness' || Object.hasOwn(NODE_MODULES, wanted))
        return { path: wanted, external: true };
      const short = wanted.replace(/^node:/, '');
      if (isBuiltin(wanted)) return generate(`node:${short}`, writeModule(short, packages));
      if (wanted === 'event-target-shim' && importer.startsWith(RUNTIME))
        return hooks.resolve(wanted, { kind, resolveDir: packages, pluginData: INNER });
      return findModule(hooks, request);
    });
    hooks.onLoad({ filter: /.*/, namespace: 'like-node' }, ({ pluginData }) => ({
      contents: pluginData as string,
      resolveDir: RUNTIME,
    }));
  },
});
