import { KeyCheck } from './check-key.ts';
import { describeCore } from './describe-core.ts';
import { findCore } from './find-core.ts';
import { DEFAULT_BUDGET, type CheckOptions, type StoreOperation, type Verdict } from './history.ts';
import {
  ANY_VALUE,
  readOperation,
  ValueTable,
  type KeyHistory,
  type KeyOperation,
} from './key-history.ts';

/** The search budget per key in the first round. It doubles in each later round. */
const FIRST_ROUND_BUDGET = 1000;

/**
 * Checks whether the history of a key/value store is linearizable.
 *
 * Each key is checked separately, because linearizability is compositional (Herlihy & Wing 1990)
 * and many small searches are cheaper than a large one (Horn & Kroening 2015). The searches take
 * turns, so that a hard key can't hide a violation on an easy one.
 */
export function checkStore(
  history: readonly StoreOperation[],
  { budget = DEFAULT_BUDGET }: CheckOptions = {},
): Verdict {
  const decision = decideStore(history, budget);
  if (decision === 'unknown') return { status: 'unknown' };
  if (Array.isArray(decision)) return { status: 'yes', order: mergeOrders(decision) };
  return explainViolation(decision.illegal, history);
}

/** Returns a completed check for every key, or the first key that isn't linearizable. */
export function decideStore(
  history: readonly StoreOperation[],
  budget = DEFAULT_BUDGET,
): KeyCheck[] | { readonly illegal: KeyCheck } | 'unknown' {
  const checks: KeyCheck[] = [];
  for (const keyHistory of splitByKey(history)) {
    const check = new KeyCheck(keyHistory);
    if (check.status === 'no') return { illegal: check };
    checks.push(check);
  }
  let undecided = checks.filter(({ status }) => status === 'unknown');
  let remaining = budget;
  for (let roundBudget = FIRST_ROUND_BUDGET; undecided.length > 0; roundBudget *= 2) {
    for (const check of undecided) {
      if (remaining <= 0) return 'unknown';
      remaining -= check.run(Math.min(roundBudget, remaining));
      if (check.status === 'no') return { illegal: check };
    }
    undecided = undecided.filter(({ status }) => status === 'unknown');
  }
  return checks;
}

function splitByKey(history: readonly StoreOperation[]): KeyHistory[] {
  const groupByKey = new Map<string, { operations: KeyOperation[]; values: ValueTable }>();
  for (let index = 0; index < history.length; index++) {
    const source = history[index] as StoreOperation;
    const { key } = source.operation;
    let group = groupByKey.get(key);
    if (!group) groupByKey.set(key, (group = { operations: [], values: new ValueTable() }));
    group.operations.push(readOperation(source, index, group.values));
  }
  const histories = [...groupByKey.values()];
  for (const { operations } of histories) sortByCall(operations);
  return histories;
}

/** Sorts by call time, skipping the sort in the common case that the input is already sorted. */
function sortByCall(operations: KeyOperation[]): void {
  let latestCall = -Infinity;
  for (const { call } of operations) {
    if (call < latestCall) {
      operations.sort((a, b) => a.call - b.call);
      return;
    }
    latestCall = call;
  }
}

function explainViolation(illegal: KeyCheck, history: readonly StoreOperation[]): Verdict {
  const core = findCore(illegal);
  // `findCore` replaces an observed value with `ANY_VALUE` if the violation doesn't depend on it.
  const isReplyIgnored = ({ index, before: observed }: KeyOperation): boolean => {
    const { answer, succeeded } = history[index] as StoreOperation;
    return observed === ANY_VALUE && (answer !== undefined || succeeded === true);
  };
  return {
    status: 'no',
    reason: describeCore(core, illegal.history.values, history),
    core: core.operations.map(({ index }) => index),
    blind: core.operations.filter(isReplyIgnored).map(({ index }) => index),
    unexplained: core.unexplained.index,
  };
}

/**
 * Merges the per-key linearizations. Each operation takes effect at the latest call time so far in
 * its key's order. That time is between its call and return, so sorting by it respects real time.
 */
function mergeOrders(checks: readonly KeyCheck[]): readonly number[] {
  const points: { index: number; time: number }[] = [];
  for (const { order, history } of checks) {
    let time = -Infinity;
    for (const i of order) {
      const { index, call } = history.operations[i] as KeyOperation;
      if (call > time) time = call;
      points.push({ index, time });
    }
  }
  if (checks.length > 1) points.sort((a, b) => a.time - b.time);
  return points.map(({ index }) => index);
}
