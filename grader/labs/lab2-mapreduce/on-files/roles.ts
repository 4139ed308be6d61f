/** Node roles and applications for a job on real files. */
import type { NodeId } from '#harness';
import type { App } from '../../../../labs/lab2-mapreduce/apps.ts';
import { apps } from '../../../../labs/lab2-mapreduce/apps.ts';
import type { Pair } from '../../../../labs/lab2-mapreduce/types.ts';
import { cutIntoPieces, type InputFile, type InputPiece } from './input-pieces.ts';

/** Identifies an application, in a form that can be sent to another process. */
export type AppChoice =
  | { readonly app: 'wc' | 'index' | 'sort' }
  | { readonly app: 'grep'; readonly pattern: string };

export type CoordinatorRole = {
  readonly role: 'coordinator';
  readonly inputs: readonly string[];
  readonly reducers: number;
  readonly workers: readonly NodeId[];
};
export type WorkerRole = {
  readonly role: 'worker';
  readonly choice: AppChoice;
  readonly pieces: readonly InputPiece[];
  readonly reducers: number;
  readonly coordinator: NodeId;
  /** The output directory. */
  readonly output: string;
};
export type FileJobRole = CoordinatorRole | WorkerRole;
type Origin = Pick<InputPiece, 'source' | 'firstLine'>;

/** Words may contain combining marks, such as most vowels in Hindi. */
const listWords = (text: string): readonly string[] =>
  text.toLowerCase().match(/[\p{L}\p{N}'][\p{L}\p{M}\p{N}']*/gu) ?? [];

function countWords(_input: string, text: string): Pair[] {
  const counts = new Map<string, number>();
  for (const word of listWords(text)) counts.set(word, (counts.get(word) ?? 0) + 1);
  return Array.from(counts, ([word, count]) => [word, String(count)]);
}

const indexWords = (input: string, text: string): Pair[] =>
  Array.from(new Set(listWords(text)), (word) => [word, input]);

const findLines = (pattern: string, text: string, { source, firstLine = 1 }: Origin): Pair[] =>
  text
    .split('\n')
    .flatMap((line, i): Pair[] =>
      line.includes(pattern) ? [[`${source}:${firstLine + i}`, line]] : [],
    );

/** Splits a job's inputs at line or word boundaries, so that its output is unaffected. */
export const cutInputs = (
  { app }: AppChoice,
  files: readonly InputFile[],
  bytes?: number,
): InputPiece[] => cutIntoPieces(files, bytes, app === 'grep' || app === 'sort' ? 'line' : 'word');

/**
 * Creates the chosen application. Its inputs are the pieces from `cutInputs`, but its output refers
 * to the original files.
 */
export function createApp(choice: AppChoice, pieces: readonly InputPiece[]): App {
  const byName = new Map(pieces.map((piece) => [piece.name, piece]));
  const findOrigin = (input: string): Origin => byName.get(input) ?? { source: input };
  switch (choice.app) {
    case 'wc':
      return { ...apps.wordCount, map: countWords };
    case 'index':
      return {
        ...apps.invertedIndex,
        map: (input, text) => indexWords(findOrigin(input).source, text),
        reduce: (word, sources) => apps.invertedIndex.reduce(word, [...new Set(sources)]),
      };
    case 'sort':
      return apps.sort;
    case 'grep':
      return {
        ...apps.grep,
        map: (input, text) => findLines(choice.pattern.normalize(), text, findOrigin(input)),
      };
  }
}
