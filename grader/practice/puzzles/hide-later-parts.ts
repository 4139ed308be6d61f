/**
 * Keeps a puzzle (a find-the-bug exercise) from revealing later parts of the lab. The code for
 * those parts is minified and moved to the `rest` folder. If only some of a class's methods may be
 * shown, the class is split into a visible subclass and a hidden base class.
 */
import { transform } from 'esbuild';
import { formatCode } from '../../course/formatter.ts';
import {
  countLines,
  listMethods,
  mentions,
  type Method,
  type Puzzle,
  type SourceFiles,
} from './puzzle-source.ts';
import type { Visibility } from './shown-files.ts';

/** A puzzle whose `files` are for the student to read, and whose `hidden` files go in `rest`. */
export type PartialPuzzle = Puzzle & { readonly hidden: SourceFiles };

export type ShownProgram = {
  readonly visibilityOf: (file: string) => Visibility;
  /** The IDs of the parts that the student has passed. */
  readonly parts: readonly string[];
  /** The methods that may be shown from partly hidden classes, such as `raft.ts#countVotes`. */
  readonly methods: ReadonlySet<string>;
  /** The names that the lab's `index.ts` imports, which a puzzle must therefore export. */
  readonly indexImports: readonly (readonly [file: string, name: string])[];
};

/** A top-level declaration, including its doc comment. */
type Declaration = { readonly name: string; readonly text: string };

const COMMENT = String.raw`(?:/\*\*(?:(?!\*/)[\s\S])*\*/\n)?`;
/** Matches the end of a declaration: the next line is neither indented nor a closing bracket. */
const END = String.raw`[;}]$(?=\n*(?:[^\s})\]]|$(?![\s\S])))`;
const DECLARATION = new RegExp(
  String.raw`^${COMMENT}(?:export )?(?:async )?(?:const|type|function) (\w+)[\s\S]*?${END}`,
  'gm',
);

const listDeclarations = (text: string): Declaration[] =>
  [...text.matchAll(DECLARATION)].map(([match, name = '']) => ({ name, text: match }));

/** Returns the declarations that `text` uses, directly or indirectly. */
function listUsed(all: readonly Declaration[], text: string): Declaration[] {
  const used = all.filter(({ name }) => mentions(text, name));
  const combined = [text, ...used.map((decl) => decl.text)].join('\n');
  return all.some((decl) => !used.includes(decl) && mentions(combined, decl.name))
    ? listUsed(all, combined)
    : used;
}

/**
 * Generates the imports that `text` needs: the named imports of `module` (a file's source), reduced
 * to the names that `text` mentions, plus `node:assert` if `text` calls `assert`.
 */
function generateImports(module: string, text: string): string {
  const statements = [...module.matchAll(/^import (type )?\{([^}]*)\} from '([^']+)';$/gm)];
  const assertImport = /\bassert\(/.test(text) ? "import assert from 'node:assert';\n" : '';
  const namedImports = statements
    .map(([, type = '', names = '', from = '']) => {
      const used = names
        .split(',')
        .filter((name) => mentions(text, name.trim().split(' ').at(-1) ?? ''));
      return used.some((name) => name.trim() !== '')
        ? `import ${type}{${used.join(',')}} from '${from}';\n`
        : '';
    })
    .join('');
  return assertImport + namedImports;
}

function readMethod(text: string, { from, to }: Method): string {
  const [comment = ''] = / {2}\/\*\*(?:(?!\*\/)[\s\S])*\*\/\n$/.exec(text.slice(0, from)) ?? [];
  return comment + text.slice(from, to);
}

/** The solution marks methods of later parts with a doc comment that starts like "Part D." */
const isFromLaterPart = (method: string, parts: readonly string[]): boolean => {
  const [, part] = /^ {2}\/\*\*\s+(?:\* )?Part ([A-E])\./.exec(method) ?? [];
  return part !== undefined && !parts.includes(part);
};

/** Returns the class in a module that has the most visible methods, along with those methods. */
function findShownMethods(file: string, text: string, { parts, methods }: ShownProgram) {
  const classes = [...text.matchAll(/^export (?:abstract )?class (\w+)/gm)].map(
    ([, name = '']) => ({
      name,
      methods: listMethods(text, name)
        .filter((method) => methods.has(`${file}#${method.name}`))
        .map((method) => readMethod(text, method))
        // A subclass can't access its base class's private fields.
        .filter((method) => !method.includes('.#') && !isFromLaterPart(method, parts)),
    }),
  );
  return classes.toSorted((a, b) => b.methods.length - a.methods.length)[0];
}

/** Generates a module whose class has only the visible methods and inherits the rest. */
async function generatePartialClass(
  file: string,
  { files, original }: Puzzle,
  program: ShownProgram,
): Promise<string | undefined> {
  const text = files.get(file) ?? '';
  const shownClass = findShownMethods(file, text, program);
  if (!shownClass || shownClass.methods.length === 0) return undefined;
  const { name, methods } = shownClass;
  const classCode = `/** The code for later parts is inherited, and has no bugs. */
export class ${name} extends Rest {\n${methods.join('\n\n')}\n}`;
  const declarations = listDeclarations(text);
  const exported = declarations.filter((decl) =>
    program.indexImports.some(([from, imported]) => from === file && imported === decl.name),
  );
  const body = [classCode, ...exported.map((decl) => decl.text)].join('\n\n');
  // Also keep what `original` (the code without the bug) uses, since the fix may need it.
  const helpers = listUsed(declarations, body + original).filter((d) => !exported.includes(d));
  const code = [...helpers.map((decl) => decl.text), body].join('\n\n');
  const restPath = toRestPath(file);
  const isImported = [...files.values()].some((source) => source.includes(` from './${file}'`));
  const imports = [
    generateImports(text, code + original),
    `import { ${name} as Rest } from '${restPath}';\n`,
    isImported ? `\nexport * from '${restPath}';\n` : '',
  ].join('');
  return formatCode(file, `${imports}\n${code}\n`);
}

/**
 * Generates the files that the student can read. If `index.ts` imports a hidden file, a stub that
 * re-exports the hidden code takes that file's place.
 */
async function generateVisibleFiles(puzzle: Puzzle, shown: ShownProgram): Promise<SourceFiles> {
  const visible = new Map<string, string>();
  for (const [file, text] of puzzle.files) {
    const visibility = shown.visibilityOf(file);
    const stub =
      visibility === 'partly' ? await generatePartialClass(file, puzzle, shown) : undefined;
    if (visibility === 'whole') visible.set(file, text);
    else if (stub !== undefined) visible.set(file, stub);
    else if (shown.indexImports.some(([from]) => from === file))
      visible.set(file, `export * from '${toRestPath(file)}';\n`);
  }
  return visible;
}

const toRestPath = (file: string): string => `./rest/${toScriptName(file)}`;
export const toScriptName = (file: string): string => file.replace(/\.ts$/, '.js');

/**
 * Rewrites a module's relative imports, since hidden files move to the `rest` folder.
 * @param isInRest whether the module itself is in `rest`
 */
const redirectImports = (
  text: string,
  { files }: Pick<Puzzle, 'files'>,
  visible: SourceFiles,
  isInRest: boolean,
): string =>
  text.replaceAll(/ from '\.\/([\w-]+\.ts)'/g, (_, file: string) => {
    const isHidden = files.has(file) && !visible.has(file);
    if (isInRest) return ` from '${isHidden ? `./${toScriptName(file)}` : `../${file}`}'`;
    return ` from '${isHidden ? toRestPath(file) : `./${file}`}'`;
  });

/** Hides the later parts of a puzzle. Returns undefined if that would hide the bug too. */
export async function hideLaterParts(
  puzzle: Puzzle,
  shown: ShownProgram,
): Promise<PartialPuzzle | undefined> {
  const { files, place: bug } = puzzle;
  const generated = await generateVisibleFiles(puzzle, shown);
  const redirect = (list: readonly (readonly [string, string])[], inRest: boolean): SourceFiles =>
    new Map(list.map(([file, text]) => [file, redirectImports(text, puzzle, generated, inRest)]));
  const notFullyShown = [...files].filter(([file]) => shown.visibilityOf(file) !== 'whole');
  const hidden = redirect(notFullyShown, true);
  const visible = redirect([...generated], false);
  const bugLines = (files.get(bug.file) ?? '').split('\n').slice(bug.first - 1, bug.last);
  const [beforeBug = '', ...afterBug] = visible.get(bug.file)?.split(bugLines.join('\n')) ?? [];
  if (afterBug.length !== 1) return undefined; // The buggy lines must be visible exactly once.
  const first = countLines(beforeBug);
  const last = first + bugLines.length - 1;
  return { ...puzzle, files: visible, hidden, place: { ...bug, first, last } };
}

export const obfuscate = async (text: string): Promise<string> =>
  (await transform(text, { loader: 'ts', minify: true, target: 'es2023' })).code;
