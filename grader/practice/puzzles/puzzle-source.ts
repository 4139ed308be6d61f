/**
 * Generates a puzzle: the reference solution with one bug for students to find. The bug comes from
 * a mutant (a module that overrides one method or function), and is inlined so that nothing gives
 * it away.
 */
import { readBuggyFunction, createReplacementEdit } from './buggy-function.ts';

/** File contents, keyed by file name. */
export type SourceFiles = ReadonlyMap<string, string>;

/** A method that a mutant overrides in `base`, which is one of the solution's classes. */
export type Override = {
  readonly base: string;
  readonly method: string;
  /** The method's source, without the `override` keyword. */
  readonly text: string;
};

/** Rewrites the solution's imports of course-provided files to the paths that students use. */
const toStudentImports = (text: string): string =>
  text.replaceAll(/'(?:\.\.\/)+labs\/[\w-]+\//g, "'./");

const withoutComments = (text: string): string =>
  text.replaceAll(/^ *(?:\/\/.*|\/\*[\s\S]*?\*\/)\n/gm, '');

/** These match a class method by its two-space indent, and capture its name. */
const METHOD = /^ {2}(?:(?:protected|public|override|async) )*(\w+)\([\s\S]*?^ {2}(?:\}$|.*\{\}$)/m;
const METHOD_ON_ONE_LINE = /^ {2}(?:(?:protected|public|override|async) )*(\w+)\(.*\{.*\}$/m;

function findMethod(body: string): RegExpExecArray | null {
  const [oneLine, multiline] = [METHOD_ON_ONE_LINE.exec(body), METHOD.exec(body)];
  return oneLine && (!multiline || oneLine.index <= multiline.index) ? oneLine : multiline;
}

function listTopLevelNames(text: string): string[] {
  const imported = [...text.matchAll(/^import (?:type )?\{([^}]*)\}/gm)].flatMap(([, names = '']) =>
    names.split(',').map((name) => name.replace(/^\s*type /, '').trim()),
  );
  const declared = [...text.matchAll(/^(?:const|let|function|class|type) (\w+)/gm)];
  return [...imported, ...declared.map(([, name = '']) => name)].filter(Boolean);
}

export const mentions = (text: string, name: string): boolean =>
  new RegExp(`\\b${name}\\b`).test(text);

/** Returns the method that a mutant overrides, if there is only one and it's self-contained. */
export function readOverride(mutant: string): Override | undefined {
  const [, base = '', body = ''] =
    /^class \w+ extends (\w+) \{\n([\s\S]*?)\n\}$/m.exec(mutant) ?? [];
  const code = withoutComments(`${body}\n`).trimEnd();
  const match = findMethod(code);
  if (!match || match[0] !== code || /\bsuper\b/.test(code)) return undefined;
  if (code.endsWith('{}')) return undefined; // An empty method would be too easy to spot.
  // The first class has the bug. Any other class must be a wrapper that instantiates it.
  const [buggy = [], ...others] = listClasses(mutant); // Each is [match, name, base, body].
  if (!others.every(([, , , text = '']) => text.includes(`new ${buggy[1]}(`))) return undefined;
  return { base, method: match[1] ?? '', text: code.replace(/\boverride /, '') };
}

const listClasses = (mutant: string): RegExpExecArray[] => [
  ...mutant.matchAll(/^(?:export )?class (\w+) extends (\w+) \{([\s\S]*?)^\}/gm),
];

type Span = { readonly file: string; readonly from: number; readonly to: number };
/** An edit: the replacement text, and the name of the method or function that it declares. */
type Change = Span & { readonly text: string; readonly name: string };

/** A method's name and its character offsets in the module's source. */
export type Method = { readonly name: string; readonly from: number; readonly to: number };

/** Lists the methods of an exported class. Returns [] if `text` doesn't declare the class. */
export function listMethods(text: string, className: string): Method[] {
  const start = text.search(new RegExp(`^export (?:abstract )?class ${className}\\b`, 'm'));
  const end = start < 0 ? -1 : text.indexOf('\n}\n', start);
  const methods: Method[] = [];
  for (let from = start; from >= 0 && from < end;) {
    const match = findMethod(text.slice(from, end));
    if (!match) break;
    const at = from + match.index;
    from = at + match[0].length;
    methods.push({ name: match[1] ?? '', from: at, to: from });
  }
  return methods;
}

/** Locates the solution's version of an overridden method. */
function findOriginal(files: SourceFiles, { base, method }: Override): Span | undefined {
  for (const [file, text] of files) {
    const original = listMethods(text, base).find(({ name }) => name === method);
    if (original) return { file, from: original.from, to: original.to };
  }
  return undefined;
}

/** Converts a mutant's overridden method or function into an edit of the solution. */
async function findChange(files: SourceFiles, mutant: string): Promise<Change | undefined> {
  const override = readOverride(mutant);
  const original = override && findOriginal(files, override);
  if (original) return { ...original, text: override.text, name: override.method };
  const buggyFunction = readBuggyFunction(mutant);
  if (!buggyFunction) return undefined;
  for (const [file, text] of files) {
    const edit = await createReplacementEdit(text, buggyFunction);
    if (edit) return { file, ...edit, name: buggyFunction.name };
  }
  return undefined;
}

/** Lists the names that a lab's `index.ts` imports, with the file that each comes from. */
export const listIndexImports = (index: string): (readonly [file: string, name: string])[] =>
  [...index.matchAll(/^import \{([^}]*)\} from '\.\/([\w-]+\.ts)'/gm)].flatMap(
    ([, names = '', file = '']) => names.split(',').map((name) => [file, name.trim()] as const),
  );

const hasExport = (text: string, name: string): boolean =>
  new RegExp(`^export (?:const|(?:async )?function) ${name}\\b`, 'm').test(text);

/** Drops the files that `entries` don't import, such as the solutions to optional parts. */
function keepReachable(files: SourceFiles, entries: readonly string[]): SourceFiles {
  const kept = new Map<string, string>();
  const visit = (file: string): void => {
    const text = files.get(file);
    if (text === undefined || kept.has(file)) return;
    kept.set(file, text);
    for (const [, next = ''] of text.matchAll(/ from '\.\/([\w-]+\.ts)'/g)) visit(next);
  };
  entries.forEach(visit);
  return kept;
}

export type Puzzle = {
  readonly files: SourceFiles;
  /** The location of the bug. Line numbers start at 1. */
  readonly place: { readonly file: string; readonly first: number; readonly last: number };
  /** The name of the buggy method or function. */
  readonly functionName: string;
  /** The solution's correct version of that method or function. */
  readonly original: string;
};

export const countLines = (text: string): number => text.split('\n').length;

/**
 * Writes a mutant's bug into the solution. Returns undefined if it can't be inlined unnoticeably.
 * @param index the source of the lab's `index.ts`
 * @param exports code for the names that `index.ts` imports but the solution doesn't export
 */
export async function makePuzzle(
  solution: SourceFiles,
  mutant: string,
  index: string,
  exports: Readonly<Record<string, string>> = {},
): Promise<Puzzle | undefined> {
  const change = await findChange(solution, mutant);
  const correctFile = change && solution.get(change.file);
  if (!change || correctFile === undefined) return undefined;
  const { file, from, to, text: buggyCode, name } = change;
  const dependencies = listTopLevelNames(mutant).filter((id) => mentions(buggyCode, id));
  if (!dependencies.every((id) => mentions(correctFile, id))) return undefined;
  const files = new Map([...solution].map(([path, text]) => [path, toStudentImports(text)]));
  const beforeBug = toStudentImports(correctFile.slice(0, from));
  files.set(file, beforeBug + buggyCode + toStudentImports(correctFile.slice(to)));
  const indexImports = listIndexImports(index).filter(([path]) => files.has(path));
  for (const [path, key] of indexImports) {
    const text = files.get(path) ?? '';
    if (hasExport(text, key)) continue;
    const value = exports[key];
    if (value === undefined) return undefined;
    const source = text.replace(/^import /m, "import type { Parts } from './node.ts';\nimport ");
    files.set(path, `${source}\nexport const ${key}: Parts['${key}'] = ${value};\n`);
  }
  const buggyFile = files.get(file) ?? '';
  const first = countLines(buggyFile.slice(0, buggyFile.indexOf(buggyCode)));
  return {
    files: keepReachable(
      files,
      indexImports.map(([path]) => path),
    ),
    place: { file, first, last: first + countLines(buggyCode) - 1 },
    functionName: name,
    original: correctFile.slice(from, to),
  };
}
