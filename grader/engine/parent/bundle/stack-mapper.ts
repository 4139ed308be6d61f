import path from 'node:path';
import { unescape } from 'node:querystring';
import { fileURLToPath } from 'node:url';
import { decodedMappings, TraceMap, traceSegment } from '@jridgewell/trace-mapping';
import { WORKSPACE, displayPath } from '../../../course/paths.ts';
import { SUBMISSION_FILE } from '../../language/evaluate.ts';

export type MapStack = (stack: string) => readonly SourceLocation[];

export type SourceLocation = {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly name: string;
};

/** Strips the prefixes and placeholder names that the JavaScript engine adds to stack frames. */
const functionName = (name: string): string =>
  /^(Object\.|Module\.)?(eval|<anonymous>)?$/.test(name)
    ? ''
    : name.replace(/^(Object|Module)\./, '');

/** Converts a source map entry, which is URL-encoded (`Mar%C3%ADa`), to a path. */
export const decodeSource = (source: string): string =>
  source.startsWith('file:') ? fileURLToPath(source) : unescape(source);

export const toShownFile = (source: string): string =>
  displayPath(path.resolve(WORKSPACE, decodeSource(source)));

/** Keeps only the first frame for each line, which collapses recursion. */
const dedupeByLine = (locations: readonly SourceLocation[]): SourceLocation[] =>
  locations.filter(
    ({ file, line }, i) => locations.findIndex((p) => p.file === file && p.line === line) === i,
  );

/** Maps a stack trace to the student's source lines, omitting the grader's frames. */
export class StackMapper {
  readonly #map: TraceMap;
  readonly #providedFiles: readonly string[];

  /** @param providedFiles the files that come with the course, which students don't write */
  constructor(map: string, providedFiles: readonly string[] = []) {
    this.#providedFiles = providedFiles;
    this.#map = new TraceMap(map);
  }

  /**
   * Returns the frames in the student's files, innermost first. If there are none, returns the
   * frames in the provided files.
   */
  mapStack(stack: string): SourceLocation[] {
    const frames = this.#mapFrames(stack);
    const studentFrames = frames.filter(({ file }) => !this.#providedFiles.includes(file));
    return dedupeByLine(studentFrames.length > 0 ? studentFrames : frames);
  }

  #mapFrames(stack: string): SourceLocation[] {
    const locations: SourceLocation[] = [];
    for (const line of stack.split('\n')) {
      // For example, `at async Client.get (submission.js:12:5)`.
      const frame = /^\s*at (?:(?:async )?(.*?) \()?[^()]*?submission\.js:(\d+):(\d+)\)?$/.exec(
        line,
      );
      if (!frame || !line.includes(SUBMISSION_FILE)) continue;
      const location = this.exactPlace(Number(frame[2]), Number(frame[3]));
      if (location) locations.push({ ...location, name: functionName(frame[1] ?? '') });
    }
    return locations;
  }

  /** Like `originalPlace`, but returns undefined for a line that the bundler generated. */
  exactPlace(line: number, column: number): SourceLocation | undefined {
    return line < 1 ? undefined : this.#toLocation(traceSegment(this.#map, line - 1, column - 1));
  }

  /** Maps a position in the bundle to its source position. Lines and columns start at 1. */
  originalPlace(line: number, column: number): SourceLocation | undefined {
    const prevLine = decodedMappings(this.#map).findLast(
      (segments, i) => i < line - 1 && segments.length > 0,
    );
    return this.exactPlace(line, column) ?? this.#toLocation(prevLine?.at(-1));
  }

  #toLocation(segment: readonly number[] | null | undefined): SourceLocation | undefined {
    const [, sourceIndex = -1, line = 0, column = 0] = segment ?? [];
    const source = this.#map.sources[sourceIndex];
    if (typeof source !== 'string') return undefined;
    return { file: toShownFile(source), line: line + 1, column: column + 1, name: '' };
  }
}
