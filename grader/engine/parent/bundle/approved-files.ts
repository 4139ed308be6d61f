/** Reads a submission's source files for the bundler, and rejects unsafe or oversized input. */
import path from 'node:path';
import type { Plugin } from 'esbuild';
import { DISK } from '../../../util/source-files.ts';

/** The maximum total length of all files. A larger submission could take minutes to bundle. */
const MAX_TOTAL_CHARS = 10_000_000;
/** The bundler's parser is recursive, so very deep nesting would crash it. */
const MAX_DEPTH = 1000;

const SOURCE_EXTENSIONS: ReadonlySet<string> = new Set(['.ts', '.js', '.mjs', '.cjs']);

/** Matches the start of a UTF-16 file that was decoded as UTF-8. */
// oxlint-disable-next-line no-control-regex -- ASCII text in UTF-16 contains NUL bytes
const NOT_UTF_8 = /^(\uFFFD|.?\0)/;

export const DYNAMIC_IMPORT_ERROR =
  'require(…) or import(…) of a computed path is not allowed. Use an import statement at the ' +
  'top of the file';

/** Returns the maximum bracket depth, or the length of a long run of unary operators if greater. */
function nestingDepth(text: string): number {
  let depth = 0;
  let deepest = 0;
  for (const { 0: bracket } of text.matchAll(/[[({})\]]/g)) {
    depth = '[({'.includes(bracket) ? depth + 1 : Math.max(0, depth - 1);
    deepest = Math.max(deepest, depth);
  }
  const unaryRun = Math.max(0, ...Array.from(text.matchAll(/[!~+-]{64,}/g), ([run]) => run.length));
  return Math.max(deepest, unaryRun);
}

/**
 * Disables source map comments, which would make the bundler read and trust another file. The
 * escape keeps the value of a string that only looks like one.
 */
const disableSourceMaps = (text: string): string =>
  text.replaceAll(/([/][/*][#@]\s*)sourceMappingURL=/g, '$1sourceMappingUR\\u004C=');

export type ApprovedFiles = {
  /** The files that import statements resolved to. No other file is read. */
  readonly approved: Set<string>;
  /** The contents of the files read so far, keyed by path. */
  readonly texts: Map<string, string>;
};

/** An esbuild plugin that loads only approved files, and records their contents in `texts`. */
export function readApprovedFiles({ approved, texts }: ApprovedFiles, files = DISK): Plugin {
  const fail = (text: string) => ({ errors: [{ text }] });
  let totalLength = 0;
  return {
    name: 'reading',
    setup(hooks) {
      hooks.onLoad({ filter: /.*/ }, ({ path: file }) => {
        if (!approved.has(file)) return fail(DYNAMIC_IMPORT_ERROR);
        const name = path.basename(file);
        if (!SOURCE_EXTENSIONS.has(path.extname(file)))
          return fail(`${name} is not a source file. Import only .ts files`);
        const { text, problem } = files.read(file);
        if (problem !== undefined)
          return fail(`${name} ${problem}. Only regular files can be imported`);
        if (text.trim() === '') return fail(`${name} is empty. Did you save it?`);
        if (NOT_UTF_8.test(text))
          return fail(`${name} is not valid UTF-8. Save it with UTF-8 encoding`);
        if (nestingDepth(text) > MAX_DEPTH)
          return fail(`${name} is nested more than ${MAX_DEPTH} levels deep. Use a loop instead`);
        totalLength += text.length;
        if (totalLength > MAX_TOTAL_CHARS)
          return fail(`the submission exceeds the limit of ${MAX_TOTAL_CHARS} characters`);
        texts.set(file, text);
        return { contents: disableSourceMaps(text), loader: 'ts' };
      });
    },
  };
}
