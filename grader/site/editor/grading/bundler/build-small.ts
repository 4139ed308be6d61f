/**
 * A small bundler for the usual program, so that a first grade need not wait for 5 MB of esbuild.
 * It takes esbuild's options and plugins, and so the same rules for imports. It never refuses a
 * program: whatever is wrong or unusual is a doubt, and esbuild has the last word.
 */
import path from 'node:path';
import type {
  BuildOptions,
  OnLoadArgs,
  OnLoadResult,
  OnResolveArgs,
  OnResolveResult,
  PluginBuild,
} from 'esbuild';
import { findForbiddenSyntax } from '../../../../engine/loader/refused-text.ts';
import { BundlerDoubt } from './bundler-doubt.ts';
import { LINKER_PREFIX, readModule, type ModuleImport, type SourceModule } from './read-module.ts';

/** As much of esbuild's result as the loader reads. */
export type BuiltProgram = {
  readonly outputFiles: readonly { readonly path: string; readonly text: string }[];
  readonly metafile: { readonly inputs: Readonly<Record<string, unknown>> };
};

type Hook<Args, Result> = readonly [{ readonly filter: RegExp }, (args: Args) => Result];

/** Asks the plugins in their order, until one answers. */
async function askHooks<Args extends { path: string }, Result extends { errors?: unknown[] }>(
  hooks: readonly Hook<Args, Result | undefined>[],
  args: Args,
): Promise<Result> {
  for (const [{ filter }, hook] of hooks) {
    const result = filter.test(args.path) ? await hook(args) : undefined;
    if (result && !result.errors?.length) return result;
    if (result) break;
  }
  throw new BundlerDoubt(`the plugins do not accept ${args.path}`);
}

/** A module in the script: its variable, and the expression behind each name that it exports. */
type LinkedModule = { readonly variable: string; readonly exports: Map<string, string> };

/** Column, file, line and column: a segment of a source map that is not encoded. */
type Segment = readonly [number, number, number, number];

const quote = (text: string): string => JSON.stringify(text);

class Linker {
  readonly files: string[] = [];
  readonly lines: string[] = [];
  readonly mappings: Segment[][] = [];
  readonly #resolvers: Hook<OnResolveArgs, OnResolveResult | undefined>[] = [];
  readonly #loaders: Hook<OnLoadArgs, OnLoadResult | undefined>[] = [];
  /** A module is undefined here while the modules that it imports are linked. */
  readonly #modules = new Map<string, LinkedModule | undefined>();

  readonly hooks = {
    onResolve: (...hook: never) => void this.#resolvers.push(hook),
    onLoad: (...hook: never) => void this.#loaders.push(hook),
  } as unknown as PluginBuild;

  resolve(wanted: string, importer = ''): Promise<OnResolveResult> {
    const kind = importer === '' ? 'entry-point' : 'import-statement';
    const args = { path: wanted, kind, importer, resolveDir: path.dirname(importer) };
    return askHooks(this.#resolvers, args as OnResolveArgs);
  }

  /** Adds a module after those that it imports. @returns undefined within a cycle */
  async link(file: string): Promise<LinkedModule | undefined> {
    if (this.#modules.has(file)) return this.#modules.get(file);
    this.#modules.set(file, undefined);
    const { contents } = await askHooks(this.#loaders, { path: file } as OnLoadArgs);
    const source = readModule(String(contents));
    const variable = `${LINKER_PREFIX}${this.files.push(file)}`;
    const linked = { variable, exports: new Map(source.exports) };
    const bindings: string[] = [];
    for (const one of source.imports) bindings.push(...(await this.#bind(one, file, linked)));
    this.#write(file, source, linked, bindings);
    this.#modules.set(file, linked);
    return linked;
  }

  /** @returns the statements that give a module the names of one import */
  async #bind(wanted: ModuleImport, importer: string, own: LinkedModule): Promise<string[]> {
    const { names, isExportedWhole } = wanted;
    const { path: file = '', external } = await this.resolve(wanted.path, importer);
    if (external && !isExportedWhole)
      return names.map(({ local, name }) => {
        const whole = `require(${quote(file)})`;
        if (name === undefined) return `var ${local} = { ...${whole}, default: ${whole} };`;
        return `var ${local} = ${name === 'default' ? whole : `${whole}[${quote(name)}]`};`;
      });
    // A given file imports itself, to freeze what it exports.
    const isOwnWhole = file === importer && !isExportedWhole && names.every(({ name }) => !name);
    const other = isOwnWhole ? own : external ? undefined : await this.link(file);
    if (!other && names.length === 0 && !isExportedWhole) return [];
    if (!other) throw new BundlerDoubt(`${file} is imported in a cycle`);
    for (const name of isExportedWhole ? other.exports.keys() : []) {
      if (own.exports.get(name)?.includes('[')) throw new BundlerDoubt(`${name} is ambiguous`);
      if (name !== 'default' && !own.exports.has(name))
        own.exports.set(name, `${other.variable}[${quote(name)}]`);
    }
    return names.map(({ local, name }) => {
      if (name === undefined) return `var ${local} = ${other.variable};`;
      if (!other.exports.has(name)) throw new BundlerDoubt(`${file} does not export ${name}`);
      return `var ${local} = ${other.variable}[${quote(name)}];`;
    });
  }

  #write(file: string, { code }: SourceModule, own: LinkedModule, bindings: string[]): void {
    const getters = [...own.exports]
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, value]) => `get ${quote(name)}() { return ${value}; }`);
    const exported = `${own.variable} = { ${getters.join(', ')} };`;
    this.addLine(`var ${own.variable}; (() => { ${exported} ${bindings.join(' ')}`);
    const index = this.files.indexOf(file);
    for (const [line, text] of code.split('\n').entries()) this.addLine(text, [0, index, line, 0]);
    this.addLine('})();');
  }

  addLine(text: string, ...segments: Segment[]): void {
    this.lines.push(text);
    this.mappings.push(segments);
  }
}

/** @throws whatever makes it doubt */
export async function buildSmall(options: BuildOptions): Promise<BuiltProgram> {
  const { entryPoints, plugins = [], globalName, absWorkingDir = '/', outfile } = options;
  const linker = new Linker();
  for (const plugin of plugins) await plugin.setup(linker.hooks);
  const { path: entry = '' } = await linker.resolve(String((entryPoints as string[])[0]));
  linker.addLine(`var ${globalName} = ${(await linker.link(entry))?.variable};`);
  const code = linker.lines.join('\n');
  // esbuild leaves out most comments and what nobody uses, so it may not have such a text.
  if (findForbiddenSyntax(code, () => undefined).length > 0)
    throw new BundlerDoubt('it has a text that may be refused');
  const sources = linker.files.map((file) => path.relative(absWorkingDir, file));
  const urls = sources.map((file) => file.replaceAll('%', '%25'));
  const map = JSON.stringify({ version: 3, names: [], sources: urls, mappings: linker.mappings });
  return {
    outputFiles: [
      { path: `${outfile}`, text: code },
      { path: `${outfile}.map`, text: map },
    ],
    metafile: { inputs: Object.fromEntries(sources.map((file) => [file, {}])) },
  };
}
