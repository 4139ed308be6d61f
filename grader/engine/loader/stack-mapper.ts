import path from 'node:path';
import { unescape } from 'node:querystring';
import { fileURLToPath } from 'node:url';
import { decodedMappings, TraceMap, traceSegment } from '@jridgewell/trace-mapping';
import { WORKSPACE, displayPath } from '../paths.ts';
import { SUBMISSION_FILE } from './evaluate.ts';

export type FindPlaces = (stack: string) => readonly SourcePlace[];

export type SourcePlace = {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly name: string;
};

/** As the student wrote it; what an engine calls a function that has no name says nothing. */
const functionName = (name: string): string =>
  /^(Object\.|Module\.)?(eval|<anonymous>)?$/.test(name)
    ? ''
    : name.replace(/^(Object|Module)\./, '');

/** A source map names its files as URLs do: `Mar%C3%ADa`. */
export const decodeSource = (source: string): string =>
  source.startsWith('file:') ? fileURLToPath(source) : unescape(source);

export const toShownFile = (source: string): string =>
  displayPath(path.resolve(WORKSPACE, decodeSource(source)));

/** Of a recursion, each line once. */
const withoutRepetitions = (places: readonly SourcePlace[]): SourcePlace[] =>
  places.filter(
    ({ file, line }, i) => places.findIndex((one) => one.file === file && one.line === line) === i,
  );

/** Maps the frames of a submission back to the student's lines, and leaves out ours. */
export class StackMapper {
  readonly #map: TraceMap;
  readonly #providedFiles: readonly string[];

  /** `given`: files of the course, which are left out where a line of the student's can be said. */
  constructor(map: string, given: readonly string[] = []) {
    this.#providedFiles = given;
    this.#map = new TraceMap(map);
  }

  /** The student's frames, innermost first, or those of the course if the student has none. */
  studentPlaces(stack: string): SourcePlace[] {
    const all = this.#allPlaces(stack);
    const own = all.filter(({ file }) => !this.#providedFiles.includes(file));
    return withoutRepetitions(own.length > 0 ? own : all);
  }

  #allPlaces(stack: string): SourcePlace[] {
    const places: SourcePlace[] = [];
    for (const line of stack.split('\n')) {
      const frame = /^\s*at (?:(?:async )?(.*?) \()?[^()]*?submission\.js:(\d+):(\d+)\)?$/.exec(
        line,
      );
      if (!frame || !line.includes(SUBMISSION_FILE)) continue;
      const found = this.writtenPlace(Number(frame[2]), Number(frame[3]));
      if (found) places.push({ ...found, name: functionName(frame[1] ?? '') });
    }
    return places;
  }

  /** Like `originalPlace`, but undefined for a line that the bundler has put in. */
  writtenPlace(line: number, column: number): SourcePlace | undefined {
    return line < 1 ? undefined : this.#toPlace(traceSegment(this.#map, line - 1, column - 1));
  }

  /** Where the student wrote what stands at a place of the submission, both counted from 1. */
  originalPlace(line: number, column: number): SourcePlace | undefined {
    const above = decodedMappings(this.#map).findLast((one, i) => i < line - 1 && one.length > 0);
    return this.writtenPlace(line, column) ?? this.#toPlace(above?.at(-1));
  }

  #toPlace(segment: readonly number[] | null | undefined): SourcePlace | undefined {
    const [, index = -1, line = 0, column = 0] = segment ?? [];
    const source = this.#map.sources[index];
    if (typeof source !== 'string') return undefined;
    return { file: toShownFile(source), line: line + 1, column: column + 1, name: '' };
  }
}
