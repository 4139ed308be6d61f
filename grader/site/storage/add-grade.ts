import type { GradeHistory } from './history.ts';

type Entries<T> = Readonly<Record<string, T>>;

function listChangedKeys(before: Entries<unknown> = {}, after: Entries<unknown> = {}): string[] {
  return Object.keys({ ...before, ...after }).filter(
    (key) => JSON.stringify(before[key]) !== JSON.stringify(after[key]),
  );
}

/**
 * Combines two histories that both extend `base`. `winner` decides each step and scenario that it
 * has changed, and those in `kept`.
 */
function mergeHistories(
  base: GradeHistory,
  loser: GradeHistory,
  winner: GradeHistory,
  kept: readonly string[],
): GradeHistory {
  const fields = ['steps', 'stepStamps', 'failureStamps', 'verdicts', 'passes'] as const;
  const changed = fields.flatMap((field) => listChangedKeys(base[field], winner[field]));
  const taken = new Set([...changed, ...kept]);
  const merge = <T>(read: (history: GradeHistory) => Entries<T> | undefined): Entries<T> => {
    const merged = new Map(Object.entries(read(winner) ?? {}));
    for (const key of listChangedKeys(read(base), read(loser))) {
      if (taken.has(key)) continue;
      const value = read(loser)?.[key];
      if (value === undefined) merged.delete(key);
      else merged.set(key, value);
    }
    return Object.fromEntries(merged);
  };
  return {
    ...winner,
    steps: merge(({ steps }) => steps),
    stepStamps: merge(({ stepStamps }) => stepStamps),
    failureStamps: merge(({ failureStamps }) => failureStamps),
    failing: merge(({ failing }) => failing),
    verdicts: merge(({ verdicts }) => verdicts),
    passes: merge(({ passes }) => passes),
    costs: merge(({ costs }) => costs),
    points: merge(({ points }) => points),
    claims: merge(({ claims }) => claims),
    starts: merge(({ starts }) => starts),
  };
}

type Row = { readonly id: string; readonly steps: readonly string[] };

/** A grade that has just ended. */
export type EndedGrade = {
  /** The history when the grade began, and the same history with the grade's results. */
  readonly before: GradeHistory;
  readonly after: GradeHistory;
  /** The scenarios whose results it has recorded. */
  readonly rows: readonly Row[];
  readonly codeHash: string;
};

const listKeys = (rows: readonly Row[]): string[] =>
  rows.flatMap(({ id, steps }) => [id, ...steps]);

/**
 * Adds a grade to the stored history. While it ran, the student may have edited the code, or graded
 * it in another tab. Of two results, the one for the current code wins. If neither is for that
 * code, the stored one stays.
 */
export function addGrade(
  stored: GradeHistory,
  { before, after, rows, codeHash }: EndedGrade,
  currentHash: string,
): GradeHistory {
  if (codeHash === currentHash) return mergeHistories(before, stored, after, listKeys(rows));

  const { passes = {}, stepStamps = {}, failureStamps = {} } = stored;
  const hasCurrentResult = ({ id, steps }: Row): boolean =>
    passes[id]?.stamp === currentHash ||
    steps.some((step) => [stepStamps[step], failureStamps[step]].includes(currentHash));
  const kept = listKeys(rows.filter(hasCurrentResult));
  if (kept.length === 0 && JSON.stringify(stored) === JSON.stringify(before)) return after;
  return mergeHistories(before, after, stored, kept);
}
