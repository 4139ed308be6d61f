/**
 * A minimal bundler for typical programs, so that grading can start without the 5 MB download of
 * esbuild. It accepts esbuild's options and plugins, so it enforces the same import rules. If a
 * program is invalid or unusual, this bundler throws and the caller falls back to esbuild, so only
 * esbuild ever rejects a program. We don't use Sucrase, because it accepts typos that esbuild
 * rejects.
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
import { hasRefusedText } from '../../../../engine/parent/bundle/refused-text.ts';
import { UnsupportedSourceError } from './unsupported-source-error.ts';
import { LINKER_PREFIX, readModule, type ModuleImport, type SourceModule } from './read-module.ts';

/** The subset of esbuild's result that the loader uses. */
export type BuiltProgram = {
  readonly outputFiles: readonly { readonly path: string; readonly text: string }[];
  readonly metafile: { readonly inputs: Readonly<Record<string, unknown>> };
};

type Hook<Args, Result> = readonly [{ readonly filter: RegExp }, (args: Args) => Result];

/** Calls the matching plugin hooks in order and returns the first result. */
async function callHooks<Args extends { path: string }, Result extends { errors?: unknown[] }>(
  hooks: readonly Hook<Args, Result | undefined>[],
  args: Args,
): Promise<Result> {
  for (const [{ filter }, hook] of hooks) {
    const result = filter.test(args.path) ? await hook(args) : undefined;
    if (result && !result.errors?.length) return result;
    if (result) break;
  }
  throw new UnsupportedSourceError(`the plugins do not accept ${args.path}`);
}

/** A bundled module: the variable that holds it, and the expression for each of its exports. */
type LinkedModule = { readonly variable: string; readonly exports: Map<string, string> };

/**
 * A decoded source map segment: output column, source file index, source line and source column.
 */
type Segment = readonly [number, number, number, number];

const quote = (text: string): string => JSON.stringify(text);

class Linker {
  readonly files: string[] = [];
  readonly lines: string[] = [];
  readonly mappings: Segment[][] = [];
  readonly #resolvers: Hook<OnResolveArgs, OnResolveResult | undefined>[] = [];
  readonly #loaders: Hook<OnLoadArgs, OnLoadResult | undefined>[] = [];
  /** Modules by path. An entry is undefined while its imports are still being linked. */
  readonly #modules = new Map<string, LinkedModule | undefined>();

  readonly hooks = {
    onResolve: (...hook: never) => void this.#resolvers.push(hook),
    onLoad: (...hook: never) => void this.#loaders.push(hook),
  } as unknown as PluginBuild;

  resolve(wanted: string, importer = ''): Promise<OnResolveResult> {
    const kind = importer === '' ? 'entry-point' : 'import-statement';
    const args = { path: wanted, kind, importer, resolveDir: path.dirname(importer) };
    return callHooks(this.#resolvers, args as OnResolveArgs);
  }

  /** Appends a module after its dependencies. Returns undefined for a circular import. */
  async link(file: string): Promise<LinkedModule | undefined> {
    if (this.#modules.has(file)) return this.#modules.get(file);
    this.#modules.set(file, undefined);
    const { contents } = await callHooks(this.#loaders, { path: file } as OnLoadArgs);
    const source = readModule(String(contents));
    const variable = `${LINKER_PREFIX}${this.files.push(file)}`;
    const linked = { variable, exports: new Map(source.exports) };
    const bindings: string[] = [];
    for (const one of source.imports) bindings.push(...(await this.#bind(one, file, linked)));
    this.#write(file, source, linked, bindings);
    this.#modules.set(file, linked);
    return linked;
  }

  /** Links one import, and returns the statements that declare its local names. */
  async #bind(wanted: ModuleImport, importer: string, own: LinkedModule): Promise<string[]> {
    const { names, isStarExport } = wanted;
    const { path: file = '', external } = await this.resolve(wanted.path, importer);
    if (external && !isStarExport)
      return names.map(({ local, name }) => {
        const whole = `require(${quote(file)})`;
        if (name === undefined) return `var ${local} = { ...${whole}, default: ${whole} };`;
        return `var ${local} = ${name === 'default' ? whole : `${whole}[${quote(name)}]`};`;
      });
    // A module may import its own namespace. The provided files use this to freeze their exports.
    const isOwnNamespace = file === importer && !isStarExport && names.every(({ name }) => !name);
    const other = isOwnNamespace ? own : external ? undefined : await this.link(file);
    if (!other && names.length === 0 && !isStarExport) return [];
    if (!other) throw new UnsupportedSourceError(`${file} is imported in a cycle`);
    for (const name of isStarExport ? other.exports.keys() : []) {
      if (own.exports.get(name)?.includes('['))
        throw new UnsupportedSourceError(`${name} is ambiguous`);
      if (name !== 'default' && !own.exports.has(name))
        own.exports.set(name, `${other.variable}[${quote(name)}]`);
    }
    return names.map(({ local, name }) => {
      if (name === undefined) return `var ${local} = ${other.variable};`;
      if (!other.exports.has(name))
        throw new UnsupportedSourceError(`${file} does not export ${name}`);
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

/** @throws if the program is invalid or uses a feature that this bundler doesn't support */
export async function buildSmall(options: BuildOptions): Promise<BuiltProgram> {
  const { entryPoints, plugins = [], globalName, absWorkingDir = '/', outfile } = options;
  const linker = new Linker();
  for (const plugin of plugins) await plugin.setup(linker.hooks);
  const { path: entry = '' } = await linker.resolve(String((entryPoints as string[])[0]));
  linker.addLine(`var ${globalName} = ${(await linker.link(entry))?.variable};`);
  const code = linker.lines.join('\n');
  // If the code seems to use forbidden syntax, fall back to esbuild. The match may be inside a
  // comment or dead code, both of which esbuild removes.
  if (hasRefusedText(code)) throw new UnsupportedSourceError('it has a text that may be refused');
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
