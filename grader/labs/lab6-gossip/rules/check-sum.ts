/** Checks the result of reading a counter. */
import type { Obligation, Write } from './calls.ts';
import { OBLIGATION_RULES, type Check } from './check-values.ts';
import {
  describeObligation,
  describeRead,
  formatAmount,
  listCallsOf,
  listSome,
  prove,
} from './describe.ts';

/**
 * An increment is uncertain if the replica may or may not have received it. Up to this many, we try
 * every subset. Beyond that, we only check that the sum is within the possible range.
 */
const MAX_UNCERTAIN = 12;

const amountOf = ({ change }: Write): number => (change.kind === 'increment' ? change.by : 0);
const addUp = (amounts: readonly number[]): number => amounts.reduce((a, b) => a + b, 0);

/** Returns the increments that this sum must include, or undefined if the sum is impossible. */
function explainSum(
  { bounds, call, writes }: Check,
  sum: number,
  certain: readonly Write[],
): Write[] | undefined {
  const rest = sum - addUp(certain.map(amountOf));
  const uncertain = writes.filter((one) => !certain.includes(one) && bounds.mayHave(call, one));
  const amounts = uncertain.map(amountOf);
  if (uncertain.length > MAX_UNCERTAIN) {
    const [low, high] = [amounts.filter((by) => by < 0), amounts.filter((by) => by > 0)];
    return addUp(low) <= rest && rest <= addUp(high) ? [...certain] : undefined;
  }
  // Compute all subset sums. Each index in `sums` is a bitmask of the increments included.
  let sums = [0];
  for (const by of amounts) sums = sums.concat(sums.map((one) => one + by));
  const needed = sums.reduce((bits, one, subset) => (one === rest ? bits & subset : bits), -1);
  return needed < 0 ? undefined : [...certain, ...uncertain.filter((_, i) => (needed >> i) & 1)];
}

export function checkSum(check: Check, sum: number): void {
  const { bounds, call, writes } = check;
  const obligations = new Map<Write, Obligation>();
  for (const write of writes) {
    const obligation = bounds.findObligation(write.arrived, call);
    if (obligation) obligations.set(write, obligation);
  }
  const counted = explainSum(check, sum, [...obligations.keys()]);
  if (!counted) return reportSum(check, sum, obligations);
  for (const write of counted) bounds.prove(write.arrived, call);
}

/**
 * Guesses which increment a wrong sum left out. Returns undefined if no missing increment explains
 * the sum.
 */
function findLeftOut(check: Check, sum: number, obligations: ReadonlyMap<Write, Obligation>) {
  const due = [...obligations.keys()];
  const explainsWithout = (write: Write): unknown =>
    explainSum(check, sum, due.toSpliced(due.indexOf(write), 1));
  const own = due.filter((write) => obligations.get(write)?.kind === 'own');
  const counted = explainSum(check, sum, own);
  if (!counted) return own.find(explainsWithout);
  const others = due.filter((write) => !counted.includes(write) && amountOf(write) !== 0);
  return others.find(explainsWithout) ?? others[0];
}

function reportSum(check: Check, sum: number, obligations: ReadonlyMap<Write, Obligation>): void {
  const { report, bounds, call } = check;
  const said = `${describeRead(call)} returned ${sum}`;
  const expected = describeExpected(check, [...obligations.keys()]);
  const write = findLeftOut(check, sum, obligations);
  const obligation = write && obligations.get(write);
  if (write && obligation) {
    const why = describeObligation(obligation, call, 'that increment');
    return report(
      obligation.kind === 'own' ? 'counts-once' : OBLIGATION_RULES[obligation.kind],
      call.node,
      `${said}; ${expected}. The sum must include the ${formatAmount(amountOf(write))}, ` +
        `because ${why}.${bounds.suggestCause(obligation, call, write)}`,
      prove(write.call, ...listCallsOf(obligation), call),
    );
  }
  const possible = check.writes.filter((one) => bounds.mayHave(call, one));
  const twice = possible.find((one) =>
    explainSum(check, sum - amountOf(one), [...new Set([...obligations.keys(), one])]),
  );
  const clue = twice && ` Counting the ${formatAmount(amountOf(twice))} twice would give this sum.`;
  const shown = twice ? [twice] : possible.slice(-3);
  const calls = shown.map((one) => one.call);
  report('counts-once', call.node, `${said}; ${expected}.${clue ?? ''}`, prove(...calls, call));
}

function describeExpected({ bounds, call, writes }: Check, due: readonly Write[]): string {
  const rest = writes.filter((one) => !due.includes(one) && bounds.mayHave(call, one));
  const choices = listSome(rest.map((one) => formatAmount(amountOf(one))));
  const expected = `expected ${addUp(due.map(amountOf))}`;
  return rest.length === 0 ? expected : `${expected}, optionally plus any of ${choices}`;
}
