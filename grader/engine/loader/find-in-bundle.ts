import type { SourceLocation } from './stack-mapper.ts';

/** Maps a position in the bundle to its source position. Lines and columns start at 1. */
export type FindSource = (line: number, column: number) => SourceLocation | undefined;

/** A match in a bundle. `place` is undefined for generated code. */
export type BundleMatch = {
  readonly match: RegExpExecArray;
  readonly place: SourceLocation | undefined;
};

/**
 * Finds all matches of `pattern` in a bundle, with source positions. The bundler removes most
 * comments, but keeps some, such as those above class members. These can match too.
 */
export const findInBundle = (
  code: string,
  pattern: RegExp,
  findSource: FindSource,
): BundleMatch[] =>
  [...code.matchAll(pattern)].map((match) => {
    const before = code.slice(0, match.index).split('\n');
    return { match, place: findSource(before.length, (before.at(-1) ?? '').length + 1) };
  });
