/** Computes a job's expected output and the CPU time that its tasks need. */
import type { Millis } from '#harness';
import { outputName, type FileName, type Key } from '../../../../labs/lab2-mapreduce/types.ts';
import type { JobOptions } from '../story/boot.ts';
import { runSequentially } from '../story/sequential.ts';
import { simulatedApps } from '../story/simulated-apps.ts';
import { COST } from '../story/simulated-job.ts';

/** Quotes a string for a report, since keys may contain tabs and other invisible characters. */
export const quote = (text: string | undefined): string => JSON.stringify(text ?? '');

/** Which partition a key belongs to, and which input files its values come from. */
export type KeyFacts = {
  readonly partition: number;
  /** The input file of each value that is emitted for this key. */
  readonly inputs: readonly FileName[];
};

export class JobFacts {
  readonly options: JobOptions;
  readonly output: ReadonlyMap<FileName, string>;
  readonly keys: ReadonlyMap<Key, KeyFacts>;

  constructor(options: JobOptions) {
    this.options = options;
    const app = simulatedApps[options.app];
    this.output = runSequentially(app, options.inputs, options.reducers);
    const keys = new Map<Key, { partition: number; inputs: FileName[] }>();
    for (const [input, text] of Object.entries(options.inputs))
      for (const [key] of app.map(input, text)) {
        const known = keys.get(key);
        if (known) known.inputs.push(input);
        else keys.set(key, { partition: app.partition(key, options.reducers), inputs: [input] });
      }
    this.keys = keys;
  }

  get inputs(): readonly FileName[] {
    return Object.keys(this.options.inputs);
  }

  /** Returns the expected lines of an output file and their keys, sorted by key. */
  linesOf(name: FileName): readonly { readonly key: Key; readonly text: string }[] {
    const keys = [...this.keys].filter(([, { partition }]) => outputName(partition) === name);
    const texts = this.output.get(name)?.split('\n') ?? [];
    const sorted = keys.map(([key]) => key).toSorted();
    return sorted.map((key, i) => ({ key, text: texts[i] ?? '' }));
  }

  /** Finds an output line's key. Keys and values may contain spaces, so the longest match wins. */
  keyOf(line: string): Key | undefined {
    for (let end = line.length - 1; end >= 0; end--)
      if (line[end] === ' ' && this.keys.has(line.slice(0, end))) return line.slice(0, end);
    return undefined;
  }

  /** The CPU time that each map task needs. */
  get mapTimes(): readonly Millis[] {
    return Object.values(this.options.inputs).map((text) => text.length * COST.character);
  }

  get reduceTimes(): readonly Millis[] {
    const times = Array.from({ length: this.options.reducers }, () => 0);
    for (const { partition, inputs } of this.keys.values())
      times[partition] = (times[partition] ?? 0) + inputs.length * COST.value;
    return times;
  }

  /**
   * An upper bound on the job's duration, if no worker is idle while a task waits (Graham 1966). It
   * allows for running each phase's longest task `attempts` times.
   */
  maxDuration(workers: number, attempts: number): Millis {
    const phase = (times: readonly Millis[]): Millis =>
      times.reduce((sum, time) => sum + time, 0) / Math.max(1, workers) +
      attempts * Math.max(0, ...times);
    return phase(this.mapTimes) + phase(this.reduceTimes);
  }
}
