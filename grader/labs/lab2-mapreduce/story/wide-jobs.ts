/** Generates jobs of many shapes and sizes, with edge-case keys, values and file names. */
import type { Dice, Millis } from '#harness';
import type { Story } from '../../../kit/story.ts';
import {
  drawKeys,
  drawText as drawValue,
  seedNumber,
  waitWhileProgressing,
} from '../../../kit/wide/index.ts';
import type { JobSetup, MapReduceStory } from './map-reduce-story.ts';
import type { InputTexts } from './sequential.ts';
import { COST } from './simulated-job.ts';
import { drawText } from './texts.ts';

/** Excludes newlines, which end an output line, and `=`, which ends a key in the `pairs` input. */
const IN_A_LINE = { isAllowed: (text: string): boolean => !/[\n=]/.test(text) };
/** Excludes `__proto__`: file names are used as object keys, and plain data forbids that key. */
const FILE_NAMES = {
  isAllowed: (name: string): boolean => name !== '' && name !== '__proto__' && !name.includes('\n'),
};

/** Returns shuffled `key=value` lines: one to three for each key, plus some duplicates. */
export function drawPairLines(dice: Dice, keys: number): string[] {
  const lines = drawKeys(dice, keys, IN_A_LINE).flatMap((key) =>
    Array.from({ length: dice.integer(1, 3) }, () => `${key}=${drawValue(dice, IN_A_LINE)}`),
  );
  return dice.shuffled([...lines, ...lines.filter(() => dice.chance(0.2))]);
}

/** Distributes lines randomly over `files` input files, some of which may stay empty. */
export function dealIntoFiles(dice: Dice, lines: readonly string[], files: number): InputTexts {
  const names = dice.chance(0.3)
    ? drawKeys(dice, files, FILE_NAMES)
    : Array.from({ length: files }, (_, i) => `file-${i}`);
  const dealt = names.map((): string[] => []);
  for (const line of lines) dice.pick(dealt).push(line);
  return Object.fromEntries(names.map((name, i) => [name, dealt[i]?.join('\n') ?? '']));
}

function drawShape(dice: Dice, seed: number): Record<'files' | 'reducers' | 'workers', number> {
  const many = (): number => dice.integer(12, 14);
  if (seed % 10 === 3) return { files: many(), reducers: many(), workers: 12 };
  // A run's cost grows with map tasks times reduce tasks, so use one reduce task with many files.
  if (seed % 10 === 6)
    return { files: dice.integer(102, 130), reducers: 1, workers: dice.integer(1, 2) };
  return { files: dice.integer(1, 12), reducers: dice.integer(1, 8), workers: dice.integer(1, 4) };
}

/** Runs a job with so many tasks that even short pauses between them add up to a long time. */
export async function runLargeJob(story: MapReduceStory, job: JobSetup): Promise<void> {
  const finished = new Set<string>();
  story.onProbe('mapped', ({ data }) => void finished.add((data as { input: string }).input));
  story.onOutputChange(({ name }) => void finished.add(name));
  story.startJob(job);
  const progress = (): number => finished.size;
  await waitWhileProgressing(story, { progress, isDone: () => story.isDone, lull: 5000 });
  await story.finishJob();
}

/** Returns a random job. Some seeds have a dozen workers and reduce tasks, or over 100 files. */
export function drawJob({ dice, seed }: Pick<Story, 'dice' | 'seed'>): JobSetup {
  const { files, reducers, workers } = drawShape(dice, seedNumber({ seed }));
  const app = dice.pick(['pairs', 'pairs', 'wordCount', 'invertedIndex', 'grep', 'sort'] as const);
  const words = app === 'pairs' ? [] : drawText(dice, dice.integer(200, 1500)).split('\n');
  const lines = [...drawPairLines(dice, dice.integer(5, app === 'pairs' ? 50 : 12)), ...words];
  // In a large job, add a line to every file so that skipping a file can change the output.
  const inputs = Object.entries(dealIntoFiles(dice, lines, files)).map(([name, text], i) => [
    name,
    files > 11 ? `${text}\nthe=${i}` : text,
  ]);
  return { app, inputs: Object.fromEntries(inputs), reducers, workers };
}

/**
 * Returns a job with one map task for each of `times`, which takes about that long. It has one key
 * for each reduce task, with up to `values` values from each file.
 */
export function drawTimedJob(
  dice: Dice,
  times: readonly Millis[],
  reducers: number,
  values = 1,
): JobSetup {
  const files = times.map((time, i) => {
    const lines = Array.from({ length: reducers }, (_, key) =>
      `${key}=\n`.repeat(dice.integer(0, values)),
    );
    return [`file-${i}`, lines.join('').padEnd(time / COST.character)] as const;
  });
  return { app: 'pairs', inputs: Object.fromEntries(files), reducers };
}
