import { createRandom, type StoreOperation } from '#harness';
import { decideStore } from '../../../labs/harness/linearizability/check-store.ts';
import type { SavedHistory } from '../../formats/histories/history-file.ts';
import { runPlainSearch } from '../linearizability/plain-search.ts';
import { createRandomHistory } from '../linearizability/random-history.ts';
import { median } from '../../kit/values.ts';
import { measureTime } from './measure-time.ts';

export type LinearizabilityBench = {
  readonly name: string;
  readonly ms: number;
  /** The baseline: the time to serialize the history to JSON and parse it back. */
  readonly copyMs: number;
};

const createHistory = (key: string, operations: number): StoreOperation[] =>
  createRandomHistory(createRandom('bench', 'linearizability', key), {
    operations,
    answers: 'none',
    hasUniqueValues: true,
    removals: 0,
    duration: 5,
    lost: 0.01,
    key,
  }).toSorted((a, b) => a.call - b.call);

/** Short histories are checked repeatedly, so that the total time is long enough to measure. */
const MIN_OPERATIONS_TIMED = 20_000;

/** Takes the fastest of many rounds, to filter out noise. */
async function measureWarm(
  name: string,
  history: readonly StoreOperation[],
): Promise<LinearizabilityBench> {
  const repeats = Math.ceil(MIN_OPERATIONS_TIMED / history.length);
  const measureOnce = async (run: () => unknown): Promise<number> =>
    (await measureTime(() => Array.from({ length: repeats }, () => void run()))) / repeats;
  let [ms, copyMs] = [Infinity, Infinity];
  for (let round = 0; round < 20; round++) {
    ms = Math.min(ms, await measureOnce(() => decideStore(history)));
    copyMs = Math.min(copyMs, await measureOnce(() => JSON.parse(JSON.stringify(history))));
  }
  return { name, ms, copyMs };
}

/** Times two long histories, and a short one like those that monitors check after each call. */
export async function benchHistories(): Promise<LinearizabilityBench[]> {
  const keys = Array.from({ length: 50 }, (_, i) => createHistory(`k${i}`, 2000));
  return [
    await measureWarm('100 operations', createHistory('x', 100)),
    await measureWarm('20,000 operations on one key', createHistory('x', 20_000)),
    await measureWarm('100,000 operations on 50 keys', keys.flat()),
  ];
}

/** For a fair comparison, the baseline also checks each key separately. */
function searchAllKeys(history: readonly StoreOperation[]): boolean {
  const keys = new Map<string, StoreOperation[]>();
  for (const one of history) {
    const operations = keys.get(one.operation.key);
    if (operations) operations.push(one);
    else keys.set(one.operation.key, [one]);
  }
  return [...keys.values()].every((one) => runPlainSearch(one));
}

export type Comparison = { readonly name: string; readonly ours: number; readonly plain: number };

/** Alternates between the two checkers, so that background load affects both equally. */
export async function compareWithPlainSearch(
  histories: readonly SavedHistory[],
): Promise<Comparison[]> {
  const rows: Comparison[] = [];
  for (const { name, operations } of histories) {
    const ours: number[] = [];
    const plain: number[] = [];
    for (let run = 0; run < 41; run++) {
      ours.push(await measureTime(() => decideStore(operations)));
      plain.push(await measureTime(() => searchAllKeys(operations)));
    }
    rows.push({ name, ours: median(ours), plain: median(plain) });
  }
  return rows;
}
