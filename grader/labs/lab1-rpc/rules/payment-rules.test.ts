import { describe, expect, test } from 'vitest';
import { enter, move } from '../../../../labs/lab1-rpc/bank.ts';
import type { Plain } from '#harness';
import { HandWrittenBankRun } from './hand-written-run.ts';

const rent = { payment: 'rent', from: 'alice', to: 'bob', amount: 4 };

/** Deposits 10 for alice, then starts a `putPayment` call for each payment: m1, m2, and so on. */
const puts = (...payments: readonly { readonly [key: string]: Plain }[]): HandWrittenBankRun => {
  const run = new HandWrittenBankRun().call('c1', 'm0');
  run.executeDeposit('m0');
  payments.forEach((args, i) => run.call('c1', `m${i + 1}`, { method: 'putPayment', args }));
  return run;
};

/** Executes a payment without checking whether it was already paid. */
const pay = (
  run: HandWrittenBankRun,
  memo: string,
  { payment, from, to, amount } = rent,
): HandWrittenBankRun => {
  const moved = move(run.books, from, to, amount);
  if (!moved) throw new Error('not covered');
  const next = enter(moved, 'putPayment', memo);
  const kept = {
    ...next.payments,
    [payment]: { payment, from, to, amount, receipt: next.receipts },
  };
  run.runStep(memo, { status: 'paid', receipt: next.receipts }, next.receipts);
  return run.saveBooks({ ...next, payments: kept });
};

/** Executes a `putPayment` that returns `value` and moves no money. */
const answer = (run: HandWrittenBankRun, memo: string, value: Plain): HandWrittenBankRun => {
  const next = enter(run.books, 'putPayment', memo);
  return run.runStep(memo, value, next.receipts).saveBooks(next);
};

describe('paid-once', () => {
  test('reports a double payment before any other violation', () => {
    const run = pay(pay(puts(rent, rent), 'm1'), 'm2');
    expect(run.brokenRules[0]).toBe('paid-once');
    expect(run.violations[0]?.text).toMatch(/rent \(m2\), receipts 2 and 3/);
  });

  test('reports a payment that disappears from the ledger', () => {
    const run = pay(puts(rent), 'm1').call('c1', 'm9');
    run.saveBooks({ ...run.booksAfterDeposit('m9'), payments: {} });
    expect(run.brokenRules).toEqual(['paid-once']);
  });

  test('treats identical payments with different IDs as separate', () => {
    const water = { ...rent, payment: 'water' };
    expect(pay(pay(puts(rent, water), 'm1'), 'm2', water).brokenRules).toEqual([]);
  });
});

describe('put-is-idempotent', () => {
  test('reports `conflict` for an identical payment', () => {
    const run = answer(pay(puts(rent, rent), 'm1'), 'm2', { status: 'conflict', receipt: 2 });
    expect(run.brokenRules).toEqual(['put-is-idempotent']);
    expect(run.violations[0]?.text).toBe(
      'm2 resubmits rent with the same details. The correct result is paid with receipt 2; ' +
        'bank returned conflict.',
    );
  });

  test('reports a repeated payment that returns a different receipt', () => {
    const run = answer(pay(puts(rent, rent), 'm1'), 'm2', { status: 'paid', receipt: 3 });
    expect(run.violations[0]?.text).toMatch(
      /is paid with receipt 2; bank returned paid with receipt 3/,
    );
  });

  test('reports `paid` for a different payment with the same ID', () => {
    const run = answer(pay(puts(rent, { ...rent, amount: 5 }), 'm1'), 'm2', {
      status: 'paid',
      receipt: 2,
    });
    expect(run.brokenRules).toEqual(['put-is-idempotent']);
    expect(run.violations[0]?.text).toBe(
      'm2 resubmits rent with 5; rent was paid with 4. The correct result is conflict with ' +
        'receipt 2; bank returned paid.',
    );
  });

  test('reports a payment that is declined again although the funds are now there', () => {
    const costly = { ...rent, amount: 15 };
    const run = answer(puts(costly, costly), 'm1', { status: 'declined', balance: 10 }).call(
      'c1',
      'm9',
    );
    run.executeDeposit('m9');
    expect(run.brokenRules).toEqual([]);
    expect(answer(run, 'm2', { status: 'declined', balance: 20 }).brokenRules).toEqual([
      'put-is-idempotent',
    ]);
  });

  test('accepts a repeated receipt, a real conflict, and a payment after a decline', () => {
    const costly = { ...rent, payment: 'car', amount: 15 };
    const run = pay(puts(rent, rent, { ...rent, to: 'carol' }, costly, costly), 'm1');
    answer(answer(run, 'm2', { status: 'paid', receipt: 2 }), 'm3', {
      status: 'conflict',
      receipt: 2,
    });
    answer(run, 'm4', { status: 'declined', balance: 6 }).call('c1', 'm9');
    run.executeDeposit('m9');
    expect(pay(run, 'm5', costly).brokenRules).toEqual([]);
  });
});
