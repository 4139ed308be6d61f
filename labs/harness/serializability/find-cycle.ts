import type { Dependency, Transaction } from './history.ts';

/** Finds the shortest dependency cycle through a transaction, by breadth-first search. */
export function findCycle(
  start: Transaction,
  listSuccessors: (current: Transaction) => Iterable<Dependency>,
): readonly Dependency[] | undefined {
  /** The edge by which each transaction was first reached. */
  const reached = new Map<Transaction, Dependency>();
  const queue = [start];
  for (const current of queue)
    for (const dependency of listSuccessors(current)) {
      const { after } = dependency;
      if (after === start) return traceBack(dependency, reached);
      if (reached.has(after)) continue;
      reached.set(after, dependency);
      queue.push(after);
    }
  return undefined;
}

function traceBack(
  last: Dependency,
  reached: ReadonlyMap<Transaction, Dependency>,
): readonly Dependency[] {
  const cycle = [last];
  for (let dep = reached.get(last.before); dep; dep = reached.get(dep.before)) cycle.unshift(dep);
  return cycle;
}
