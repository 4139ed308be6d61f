/** Maps positions in a bundle to lines in the student's files. */
import {
  decodedMappings,
  GREATEST_LOWER_BOUND,
  LEAST_UPPER_BOUND,
  originalPositionFor,
  TraceMap,
  traceSegment,
  type Bias,
  type SourceMapInput,
} from '@jridgewell/trace-mapping';
import type { AnyNode } from 'acorn';
import type { TextEdit } from '../base/apply-edits.ts';
import type { CodeFunction, OwnSource } from './run-code.ts';

/** A line in one of the student's files. Line numbers start at 1. */
export type WrittenPlace = NonNullable<OwnSource['files'][number]> & { readonly line: number };

export class BundlePlaces {
  readonly #map: TraceMap;
  readonly #files: OwnSource['files'];

  constructor({ mappings, files }: OwnSource) {
    const sources = files.map((_, i) => String(i));
    this.#map = new TraceMap({ version: 3, names: [], sources, mappings } as SourceMapInput);
    this.#files = files;
  }

  #find(line: number, column: number, bias: Bias = GREATEST_LOWER_BOUND): WrittenPlace | undefined {
    const position = originalPositionFor(this.#map, { line, column, bias });
    const file = this.#files[Number(position.source ?? -1)];
    return file && position.line !== null ? { ...file, line: position.line } : undefined;
  }

  /**
   * Returns a node's first line, using the first source map entry inside the node. The `if` in an
   * `else if` has no entry of its own, and the preceding entry belongs to the other branch.
   */
  findStart({ loc }: AnyNode): WrittenPlace | undefined {
    if (!loc) return undefined;
    const { start, end } = loc;
    const entry = traceSegment(this.#map, start.line - 1, start.column);
    const lastColumn = start.line === end.line ? end.column - 1 : Number.MAX_SAFE_INTEGER;
    const hasEntry = traceSegment(this.#map, start.line - 1, lastColumn) !== entry;
    const isAhead = hasEntry && entry?.[0] !== start.column;
    return this.#find(start.line, start.column, isAhead ? LEAST_UPPER_BOUND : undefined);
  }

  findEnd({ loc }: AnyNode): WrittenPlace | undefined {
    return loc ? this.#find(loc.end.line, Math.max(0, loc.end.column - 1)) : undefined;
  }

  /** Computes `InstrumentedCode.places`. `edits` must be sorted by offset and add no lines. */
  listAfterEdits(
    code: string,
    edits: readonly TextEdit[],
    functions: readonly CodeFunction[],
  ): number[][][] {
    // Inner functions come later in the list, so they override outer ones for shared lines.
    const owners = new Map(
      functions.flatMap(({ file, first, lines }, owner) =>
        lines.map((_, i) => [`${file}:${first + i}`, owner] as const),
      ),
    );
    const starts = [...code.matchAll(/.*(?:\r\n|[^]|$)/g)].map(({ index }) => index);
    let next = 0;
    return decodedMappings(this.#map).map((segments, row) => {
      const start = starts[row] ?? code.length;
      while ((edits[next]?.at ?? Infinity) < start) next++;
      let shift = 0;
      const places = segments.map(([column, source = -1, line = 0]) => {
        for (let edit = edits[next]; edit && edit.at < start + column; edit = edits[++next])
          shift += edit.text.length - ((edit.end ?? edit.at) - edit.at);
        const owner = owners.get(`${this.#files[source]?.file}:${line + 1}`);
        return owner === undefined ? [column + shift] : [column + shift, owner, line + 1];
      });
      return places.filter(
        (place, i) => place[1] !== places[i - 1]?.[1] || place[2] !== places[i - 1]?.[2],
      );
    });
  }
}
