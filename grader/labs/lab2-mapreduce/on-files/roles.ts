/** What a job on real files says of its nodes. */
import type { NodeId } from '#harness';
import type { App } from '../../../../labs/lab2-mapreduce/apps.ts';
import { apps, createGrep } from '../../../../labs/lab2-mapreduce/apps.ts';
import type { Pair } from '../../../../labs/lab2-mapreduce/types.ts';
import type { InputPiece } from './input-pieces.ts';

/** An application, as it can be sent to another process. */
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
  /** The folder of the output files. */
  readonly output: string;
};
export type FileJobRole = CoordinatorRole | WorkerRole;

/** The words of real texts also have marks: most vowels of Hindi are marks, for example. */
const listWords = (text: string): readonly string[] =>
  text.toLowerCase().match(/[\p{L}\p{N}'][\p{L}\p{M}\p{N}']*/gu) ?? [];

function countWords(_input: string, text: string): Pair[] {
  const counts = new Map<string, number>();
  for (const word of listWords(text)) counts.set(word, (counts.get(word) ?? 0) + 1);
  return Array.from(counts, ([word, count]) => [word, String(count)]);
}

const indexWords = (input: string, text: string): Pair[] =>
  Array.from(new Set(listWords(text)), (word) => [word, input]);

export function createApp(choice: AppChoice): App {
  switch (choice.app) {
    case 'wc':
      return { ...apps.wordCount, map: countWords };
    case 'index':
      return { ...apps.invertedIndex, map: indexWords };
    case 'sort':
      return apps.sort;
    case 'grep':
      return createGrep(choice.pattern.normalize());
  }
}
