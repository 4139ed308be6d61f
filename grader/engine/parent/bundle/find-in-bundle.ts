import type { SourceLocation } from './stack-mapper.ts';

/** Maps a position in the bundle to its source position. Lines and columns start at 1. */
export type FindSource = (line: number, column: number) => SourceLocation | undefined;

/** A match in a bundle. `place` is undefined for generated code. */
export type BundleMatch = {
  readonly match: RegExpExecArray;
  readonly place: SourceLocation | undefined;
};

/** Maps a character offset in a bundle to its source position. */
function locateOffset(
  code: string,
  offset: number,
  findSource: FindSource,
): SourceLocation | undefined {
  const before = code.slice(0, offset).split('\n');
  return findSource(before.length, (before.at(-1) ?? '').length + 1);
}

/**
 * Finds all matches of `pattern` in a bundle's text, with source positions. This includes strings
 * and the comments that the bundler keeps. Use `BundleSyntax` to exclude them.
 */
export const findInBundle = (
  code: string,
  pattern: RegExp,
  findSource: FindSource,
): BundleMatch[] =>
  [...code.matchAll(pattern)].map((match) => ({
    match,
    place: locateOffset(code, match.index, findSource),
  }));
