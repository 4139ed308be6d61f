/** Finds the ways in which code can get data without importing it from a course file. */
import path from 'node:path';
import { STRING_OR_COMMENT } from '../../engine/base/string-or-comment.ts';
import { removeTypeImports } from '../../engine/install/used-files.ts';

/** Node's modules and the course's packages that compute, and read nothing. */
const SELF_CONTAINED = new Set(
  `assert buffer crypto events path perf_hooks querystring stream string_decoder timers url util
  zlib @jridgewell/trace-mapping @noble/hashes @petamoriken/float16 @vitest/expect acorn acorn-walk
  chardet core-js diff event-target-shim fast-check iconv-lite ses string-width vitest
  zod`.split(/\s+/),
);

const FROM = String.raw`(?:import|export)\b[^'";()]*?\bfrom`;
const BEFORE_SPECIFIER = String.raw`\b(?:${FROM}|import\(?|require\()\s*['"]`;
const PROPERTY = 'env|argv|stdin|binding|dlopen|getBuiltinModule|loadEnvFile|mainModule';
const USE = new RegExp(
  [
    String.raw`${BEFORE_SPECIFIER}(?<specifier>[^.#'"\s][^'"\n]*)['"]`,
    String.raw`(?<![.#])\b(?<loader>import|require)\((?!\s*(['"])[^'"\n]*\3\s*[,)])`,
    String.raw`\bprocess(?:\??\.(?:${PROPERTY})\b|(?=\[))|(?<==\s?|globalThis\.)process(?![\w.(])`,
    String.raw`(?<=(?:await|return|[=(>])\s?|globalThis\.)fetch(?=\()`,
  ].join('|'),
  'g',
);

/** Removes comments, and any string that can't be a module's name or contain code. */
const removeProse = (code: string): string =>
  code.replace(STRING_OR_COMMENT, (text, quote?: string) => {
    if (quote === undefined) return ' ';
    return quote === '`' || !/[\s(]/.test(text) ? text : "'.'";
  });

export const toPackageName = (specifier: string): string =>
  /^(@[^/]+\/)?[^/]*/.exec(specifier.replace(/^node:/, ''))?.[0] ?? '';

function nameUse({ 0: text, groups = {} }: RegExpMatchArray): string[] {
  const { specifier, loader } = groups;
  if (specifier) return SELF_CONTAINED.has(toPackageName(specifier)) ? [] : [specifier];
  return [loader ? `${loader}() with a computed name` : text];
}

/** Most files have none of these, and needn't be searched. */
const HINT = /process|fetch|require|import\(|(from|import)\s*['"][^.#]/;

/**
 * Lists what the code uses, such as `node:fs`, `process.env` or a package. This is a text search,
 * so it may include uses that are harmless.
 */
export const listOutsideUses = (code: string): string[] =>
  HINT.test(code) ? [...removeTypeImports(removeProse(code)).matchAll(USE)].flatMap(nameUse) : [];

const PATH_IMPORT = new RegExp(String.raw`${BEFORE_SPECIFIER}(#course/|(?=\.))([^'"\n]*)`, 'g');

/** Lists a course file's imports whose paths lead out of the course. */
export const listEscapingImports = (file: string, code: string): string[] =>
  [...code.matchAll(PATH_IMPORT)].flatMap(([, alias = '', rest = '']) => {
    const target = path.posix.join(alias ? '.' : path.posix.dirname(file), rest);
    return target.startsWith('../') ? alias + rest : [];
  });

/** Counts the code's outside uses and its calls to read a file or start a process. */
export const countReads = (code: string): number =>
  listOutsideUses(code).length +
  [...code.matchAll(/\b(readFile\w*|readSync|createReadStream|spawn)\(/g)].length;
