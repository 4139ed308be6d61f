/** The applications for simulated jobs: the given ones, plus one that emits arbitrary pairs. */
import { apps, hash, type App } from '../../../../labs/lab2-mapreduce/apps.ts';
import type { Pair } from '../../../../labs/lab2-mapreduce/types.ts';

/**
 * Each line `key=value` is a pair. Unlike the given applications, it may emit a key many times for
 * one file, and its keys, values and results may be empty.
 */
const pairs: App = {
  map: (_input, text) =>
    text.split('\n').flatMap((line): Pair[] => {
      const end = line.indexOf('=');
      return end < 0 ? [] : [[line.slice(0, end), line.slice(end + 1)]];
    }),
  reduce: (_key, values) => values.toSorted().join(','),
  partition: (key, reducers) => hash(key) % reducers,
};

export const simulatedApps = { ...apps, pairs } as const;
export type SimulatedAppName = keyof typeof simulatedApps;
