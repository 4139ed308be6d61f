/**
 * The text of a puzzle: the solution as files of a student, with one wrong decision written into
 * them. It is made of a mutant that overrides one method, so that nothing tells where to look.
 */

import { readDecision, writeDecision } from './decision.ts';

/** File → its text. */
export type SourceFiles = ReadonlyMap<string, string>;

/** A method that a mutant has in the place of that of a class of the solution. */
export type Override = {
  readonly base: string;
  readonly method: string;
  /** How it is declared, without `override`. */
  readonly text: string;
};

/** The folder layout of the solution becomes that of a submission. */
const toStudentImports = (text: string): string =>
  text.replaceAll(/'(?:\.\.\/)+labs\/[\w-]+\//g, "'./");

const withoutComments = (text: string): string =>
  text.replaceAll(/^ *(?:\/\/.*|\/\*[\s\S]*?\*\/)\n/gm, '');

const METHOD = /^ {2}(?:(?:protected|public|override|async) )*(\w+)\([\s\S]*?^ {2}(?:\}$|.*\{\}$)/m;
const METHOD_ON_ONE_LINE = /^ {2}(?:(?:protected|public|override|async) )*(\w+)\(.*\{.*\}$/m;

/** The first method in a class's body, from its first line to its last. */
function findMethod(body: string): RegExpExecArray | null {
  const [short, long] = [METHOD_ON_ONE_LINE.exec(body), METHOD.exec(body)];
  return short && (!long || short.index <= long.index) ? short : long;
}

/** What a module imports, and what it declares itself: names that others do not have. */
function listOwnNames(text: string): string[] {
  const imported = [...text.matchAll(/^import (?:type )?\{([^}]*)\}/gm)].flatMap(([, names = '']) =>
    names.split(',').map((name) => name.replace(/^\s*type /, '').trim()),
  );
  const declared = [...text.matchAll(/^(?:const|let|function|class|type) (\w+)/gm)];
  return [...imported, ...declared.map(([, name = '']) => name)].filter(Boolean);
}

export const mentions = (text: string, name: string): boolean =>
  new RegExp(`\\b${name}\\b`).test(text);

/** What a mutant overrides, if it is one method that stands for itself. */
export function readOverride(mutant: string): Override | undefined {
  const [, base = '', body = ''] =
    /^class \w+ extends (\w+) \{\n([\s\S]*?)\n\}$/m.exec(mutant) ?? [];
  const code = withoutComments(`${body}\n`).trimEnd();
  const found = findMethod(code);
  if (!found || found[0] !== code || /\bsuper\b/.test(code)) return undefined;
  // Everybody sees at a glance that a method without a body does nothing.
  if (code.endsWith('{}')) return undefined;
  // A second class may make the first one known, but decide nothing itself.
  const [first = [], ...others] = listClasses(mutant);
  if (!others.every(([, , , inner = '']) => inner.includes(`new ${first[1]}(`))) return undefined;
  return { base, method: found[1] ?? '', text: code.replace(/\boverride /, '') };
}

const listClasses = (mutant: string): RegExpExecArray[] => [
  ...mutant.matchAll(/^(?:export )?class (\w+) extends (\w+) \{([\s\S]*?)^\}/gm),
];

type Place = { readonly file: string; readonly from: number; readonly to: number };
/** The text that takes a place, and the name of the method or function that it declares. */
type Change = Place & { readonly text: string; readonly name: string };

/** A method of a class, and where in the text of its module it stands. */
export type Method = { readonly name: string; readonly from: number; readonly to: number };

/** The methods of an exported class; none if a module does not declare it. */
export function listMethods(text: string, className: string): Method[] {
  const start = text.search(new RegExp(`^export (?:abstract )?class ${className}\\b`, 'm'));
  const end = start < 0 ? -1 : text.indexOf('\n}\n', start);
  const methods: Method[] = [];
  for (let from = start; from >= 0 && from < end;) {
    const found = findMethod(text.slice(from, end));
    if (!found) break;
    const at = from + found.index;
    from = at + found[0].length;
    methods.push({ name: found[1] ?? '', from: at, to: from });
  }
  return methods;
}

/** Where a class of the solution has a method. */
function findOriginal(files: SourceFiles, { base, method }: Override): Place | undefined {
  for (const [file, text] of files) {
    const found = listMethods(text, base).find(({ name }) => name === method);
    if (found) return { file, from: found.from, to: found.to };
  }
  return undefined;
}

/** What a mutant changes, as a change of the solution's text. */
async function findChange(files: SourceFiles, mutant: string): Promise<Change | undefined> {
  const override = readOverride(mutant);
  const original = override && findOriginal(files, override);
  if (original) return { ...original, text: override.text, name: override.method };
  const decision = readDecision(mutant);
  if (!decision) return undefined;
  for (const [file, text] of files) {
    const found = await writeDecision(text, decision);
    if (found) return { file, ...found, name: decision.name };
  }
  return undefined;
}

/** The names that the given entry of a lab asks of each file. */
export const listWantedNames = (index: string): (readonly [file: string, name: string])[] =>
  [...index.matchAll(/^import \{([^}]*)\} from '\.\/([\w-]+\.ts)'/gm)].flatMap(
    ([, names = '', file = '']) => names.split(',').map((name) => [file, name.trim()] as const),
  );

const hasExport = (text: string, name: string): boolean =>
  new RegExp(`^export (?:const|(?:async )?function) ${name}\\b`, 'm').test(text);

/** Only what the entry leads to: challenges and their like would be in the way. */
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
  /** Where the wrong decision is: lines, counted from 1. */
  readonly place: { readonly file: string; readonly first: number; readonly last: number };
  /** The method or the function that decides wrongly. */
  readonly decision: string;
  /** What the solution has in its place. */
  readonly original: string;
};

export const countLines = (text: string): number => text.split('\n').length;

/**
 * Writes the decision of a mutant into the solution. @param index the given entry of the lab
 * @param exports the code of what this entry asks for and the solution's files lack
 * @returns undefined if it cannot be written there without a trace
 */
export async function makePuzzle(
  solution: SourceFiles,
  mutant: string,
  index: string,
  exports: Readonly<Record<string, string>> = {},
): Promise<Puzzle | undefined> {
  const change = await findChange(solution, mutant);
  const before = change && solution.get(change.file);
  if (!change || before === undefined) return undefined;
  const { file, from, to, text: wrong, name } = change;
  const needed = listOwnNames(mutant).filter((one) => mentions(wrong, one));
  if (!needed.every((one) => mentions(before, one))) return undefined;
  const files = new Map([...solution].map(([one, text]) => [one, toStudentImports(text)]));
  const head = toStudentImports(before.slice(0, from));
  files.set(file, head + wrong + toStudentImports(before.slice(to)));
  const wanted = listWantedNames(index).filter(([one]) => files.has(one));
  for (const [one, part] of wanted) {
    const text = files.get(one) ?? '';
    if (hasExport(text, part)) continue;
    const started = exports[part];
    if (started === undefined) return undefined;
    const typed = text.replace(/^import /m, "import type { Parts } from './node.ts';\nimport ");
    files.set(one, `${typed}\nexport const ${part}: Parts['${part}'] = ${started};\n`);
  }
  const written = files.get(file) ?? '';
  const first = countLines(written.slice(0, written.indexOf(wrong)));
  return {
    files: keepReachable(
      files,
      wanted.map(([one]) => one),
    ),
    place: { file, first, last: first + countLines(wrong) - 1 },
    decision: name,
    original: before.slice(from, to),
  };
}
