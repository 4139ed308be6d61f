/**
 * Implements `--like-node`, which grades a program that was written for Node. The bundler accepts
 * npm packages and CommonJS, and replaces Node's globals and modules with shims that call the
 * simulator. All of this goes into the bundle, so the sandbox is unchanged.
 */
import path from 'node:path';
import { parse, type Node } from 'acorn';
import { simple } from 'acorn-walk';
import { installPackages } from '../course/install/install-packages.mjs';
import { BUNDLING_MODES } from '../engine/parent/bundle/bundling-modes.ts';
import { realPath } from '../util/find-file.ts';
import { escapeRefusedText } from '../engine/parent/bundle/refused-text.ts';
import { displayPath, ROOT, WORKSPACE, packageFolder } from '../course/paths.ts';
import { resolveLikeNode, RUNTIME } from './resolve-like-node.ts';
import { SHIM_GLOBALS, PACKAGED_GLOBALS } from './runtime/names.ts';

/** Redirects each global to its shim: for example, `setTimeout` becomes `$node.setTimeout`. */
const GLOBALS = [...SHIM_GLOBALS, ...PACKAGED_GLOBALS].map(
  (name) => [name, `$node.${name}`] as const,
);

const runtimeFile = (name: string): string => path.join(RUNTIME, `${name}.ts`);

/** Installs the shims for Node's modules, and returns the folder with their node_modules. */
export const installShims = (): Promise<string> =>
  installPackages(path.join(ROOT, 'grader/course/install/like-node'), 'the --like-node packages');

/**
 * Generates the entry module. It defers loading the program until the node starts, because some
 * modules read the clock on load. `beginLife` connects the shims to that node's `env`.
 * @param loadsEarly load the program at once, for labs whose grader reads properties of `start`
 */
const generateEntry = (entry: string, loadsEarly: boolean): string =>
  `import ${JSON.stringify(runtimeFile('globals'))};
  import { beginLife } from ${JSON.stringify(runtimeFile('life'))};
  const load = () => require(${JSON.stringify(entry)}).start;
  const begin = (env, world) => { const own = beginLife(env); return load()(own, world); };
  export const start = Object.assign(begin, ${loadsEarly ? 'load()' : '{}'});`;

/** Declares implicit globals. Old packages assign to them, which strict mode forbids. */
function declareImplicitGlobals(code: string): string {
  const names = new Set<string>();
  const add = ({ left }: { left: Node & { name?: string } }): void => {
    if (left.name !== undefined && !(left.name in globalThis)) names.add(left.name);
  };
  const visitors = { AssignmentExpression: add, ForInStatement: add, ForOfStatement: add };
  simple(parse(code, { ecmaVersion: 'latest' }), visitors);
  // Line 1 is esbuild's banner, which has no mappings, so the source map stays valid.
  return names.size === 0 ? code : `var ${[...names].join()}; ${code}`;
}

/**
 * Enables `--like-node` for `entry` in this process. The program can then import any readable file,
 * so call this only when the user has passed the flag on the command line.
 * @throws InstallError
 */
export async function allowLikeNode(entry: string): Promise<void> {
  const packages = await installShims();
  const folders = [RUNTIME, path.join(packages, 'node_modules'), packageFolder('@noble/hashes')];
  const shimFolders = folders.map((folder) => displayPath(realPath(folder)));
  const isShim = (file: string): boolean =>
    file.startsWith('like-node:') || shimFolders.some((folder) => file.startsWith(`${folder}/`));
  BUNDLING_MODES.set(entry, {
    chooseOptions: (coursePlugins, dependencies) => ({
      entryPoints: [],
      stdin: {
        contents: generateEntry(entry, Object.keys(dependencies).length > 0),
        resolveDir: WORKSPACE,
        sourcefile: 'like-node:entry',
      },
      platform: 'node',
      banner: { js: 'var $ambient = globalThis, $console = console, $node = {};' },
      define: { ...Object.fromEntries(GLOBALS), 'import.meta.url': '"file:///index.js"' },
      supported: { 'dynamic-import': false },
      keepNames: true,
      plugins: [...coursePlugins, resolveLikeNode(entry, dependencies, packages)],
    }),
    postProcess: ({ code, inputs }) => ({
      code: escapeRefusedText(declareImplicitGlobals(code)),
      shims: inputs.filter(isShim),
    }),
  });
}
