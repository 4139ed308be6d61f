import type { GradeHistory } from './history.ts';

type Entries<T> = Readonly<Record<string, T>>;

function listChangedKeys(before: Entries<unknown> = {}, after: Entries<unknown> = {}): string[] {
  return Object.keys({ ...before, ...after }).filter(
    (key) => JSON.stringify(before[key]) !== JSON.stringify(after[key]),
  );
}

/**
 * Combines two grades that both extend `base`, as happens in two tabs. If both have a result for a
 * step or a scenario, `stored` wins, since the other grade is at least as old.
 */
export function mergeHistories(
  base: GradeHistory,
  graded: GradeHistory,
  stored: GradeHistory,
): GradeHistory {
  const fields = ['steps', 'stepStamps', 'failureStamps', 'verdicts', 'passes'] as const;
  const taken = new Set(fields.flatMap((field) => listChangedKeys(base[field], stored[field])));
  const merge = <T>(read: (history: GradeHistory) => Entries<T> | undefined): Entries<T> => {
    const merged = new Map(Object.entries(read(stored) ?? {}));
    for (const key of listChangedKeys(read(base), read(graded))) {
      if (taken.has(key)) continue;
      const value = read(graded)?.[key];
      if (value === undefined) merged.delete(key);
      else merged.set(key, value);
    }
    return Object.fromEntries(merged);
  };
  return {
    ...stored,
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
