import { describe, expect, test } from 'vitest';
import { enter } from '../../../../labs/lab1-rpc/bank.ts';
import type { Violation } from '../../../kit/monitor.ts';
import { okOutcome, HandWrittenBankRun } from './hand-written-run.ts';

/** Creates a run with one call, whose request has reached the bank. */
const asked = (memo = 'm1', id?: string): HandWrittenBankRun => {
  const run = new HandWrittenBankRun().call('c1', memo);
  return run.deliver(run.request(memo, id));
};

describe('one-call-one-id', () => {
  test('reports a retry with a different ID', () => {
    const run = asked();
    run.request('m1', 'other');
    expect(run.brokenRules).toEqual(['one-call-one-id']);
  });

  test('accepts a retry with the same ID, including for an intent after a restart', () => {
    const run = new HandWrittenBankRun().intendAndSave('c1', 'm1');
    run.request('m1');
    run.request('m1');
    run.crash('c1').start('c1').request('m1');
    expect(run.brokenRules).toEqual([]);
  });
});

describe('one-id-one-call', () => {
  test('reports an ID that two clients both use', () => {
    const run = asked('m1', 'x').call('c2', 'm2');
    run.request('m2', 'x');
    expect(run.brokenRules).toEqual(['one-id-one-call']);
  });

  test('mentions the restart if a node reuses an ID after one', () => {
    const run = asked('m1', 'x').crash('c1').start('c1').call('c1', 'm2');
    run.request('m2', 'x');
    expect(run.violations[0]?.text).toMatch(/have the same ID: x, before and after a restart\.$/);
  });

  test('allows the same ID for calls to different servers', () => {
    const run = asked('m1', '1/1').call('c1', 'm2', { to: 'c2' });
    run.request('m2', '1/1', 'c2');
    expect(run.brokenRules).toEqual([]);
  });
});

describe('at-most-once', () => {
  test('reports two entries for one call, with their receipts', () => {
    const run = asked();
    run.executeDeposit('m1');
    run.at(500).deliver(run.request('m1'));
    run.executeDeposit('m1');
    expect(run.brokenRules).toEqual(['at-most-once']);
    const [{ text, proof }] = run.violations as [Violation];
    expect(text).toBe('bank made two entries for one call: deposit m1 of c1, receipts 1 and 2.');
    expect(proof.map((one) => `${one.at} ${one.node}: ${one.text}`).slice(1)).toEqual([
      '500 c1: sends deposit m1 to bank with ID r-m1',
      '500 bank: receives request number 2 for this call',
      '501 bank: saves ledger entry 2: deposit m1',
    ]);
  });

  test.each([
    ['the request that arrived as the execution began', 300, [2]],
    ['every earlier retry, if none arrived as the execution began', 10, [2, 3]],
  ])('the proof cites %s', (_, think, numbers) => {
    const run = asked();
    run.executeDeposit('m1');
    for (const at of [20, 240]) run.at(at).deliver(run.request('m1'));
    run.at(320).executeDeposit('m1', think);
    const rows = run.violations[0]?.proof.filter(({ text }) => text.startsWith('receives'));
    expect(rows?.map(({ text }) => text)).toEqual(
      numbers.map((n) => `receives request number ${n} for this call`),
    );
  });

  test('does not count unsaved executions, or an entry lost in a crash', () => {
    const run = asked();
    const value = { receipt: 1, balance: 10 };
    const cells = { books: run.booksAfterDeposit('m1') as never };
    run.runStep('m1', value, 1).runStep('m1', value, 1);
    run.emit({ type: 'torn', node: 'bank', life: 1, save: 0, cells, kept: false });
    run.crash('bank').at(500).start('bank').deliver(run.request('m1'));
    run.deliver(run.reply('m1', run.executeDeposit('m1')));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('correct-result', () => {
  test('reports an empty `ok` reply to a call that is still in progress', () => {
    const run = asked();
    run.reply('m1', null);
    expect(run.brokenRules).toContain('correct-result');
  });

  test('reports a value from an execution other than the saved one', () => {
    const run = asked();
    run.executeDeposit('m1');
    run.runStep('m1', { receipt: 2, balance: 20 }, 2);
    run.reply('m1', { receipt: 2, balance: 20 });
    expect(run.brokenRules).toEqual(['correct-result']);
  });

  test('a read may be executed again, and answered with either value', () => {
    const run = asked();
    run.call('c1', 'm2', { method: 'balance', args: { account: 'alice' } });
    run.deliver(run.request('m2', 'r-m2', 'bank', 'balance'));
    run.runStep('m2', { balance: 0 }, 0);
    run.executeDeposit('m1');
    run.runStep('m2', { balance: 10 }, 1);
    run.reply('m2', { balance: 10 });
    run.reply('m2', { balance: 0 });
    expect(run.brokenRules).toEqual([]);
  });
});

describe('same-result', () => {
  test('reports two different results for one call', () => {
    const run = asked();
    run.reply('m1', run.executeDeposit('m1'));
    run.reply('m1', { receipt: 1, balance: 99 });
    expect(run.brokenRules).toEqual(['correct-result', 'same-result']);
  });

  test('accepts the same result before and after a restart', () => {
    const run = asked();
    const value = run.executeDeposit('m1');
    run.reply('m1', value);
    run
      .crash('bank')
      .start('bank')
      .reply('m1', { ...(value as object) });
    expect(run.brokenRules).toEqual([]);
  });
});

describe('saves-before-replying', () => {
  test('reports a reply sent before its entry is on disk', () => {
    const run = asked();
    run.runStep('m1', { receipt: 1, balance: 10 }, 1);
    run.reply('m1', { receipt: 1, balance: 10 });
    expect(run.brokenRules).toEqual(['saves-before-replying']);
  });

  test('explains that the entry was lost if the call ran before a restart', () => {
    const run = asked();
    const value = { receipt: 1, balance: 10 };
    run.runStep('m1', value, 1).crash('bank').at(500).start('bank').reply('m1', value);
    expect(run.brokenRules).toEqual(['saves-before-replying']);
    expect(run.violations[0]?.text).toMatch(/before its restart, and the entry was lost/);
  });

  test('accepts two replies after a single save of both entries', () => {
    const run = asked().call('c2', 'm2');
    run.deliver(run.request('m2'));
    const first = run.booksAfterDeposit('m1');
    const both = run.booksAfterDeposit('m2', first);
    run
      .runStep('m1', { receipt: 1, balance: 10 }, 1)
      .runStep('m2', { receipt: 2, balance: 20 }, 2)
      .saveBooks(both);
    run.reply('m1', { receipt: 1, balance: 10 });
    run.reply('m2', { receipt: 2, balance: 20 });
    expect(run.brokenRules).toEqual([]);
  });

  test('accepts an interrupted save that reached the disk', () => {
    const run = asked();
    const books = run.booksAfterDeposit('m1');
    run.runStep('m1', { receipt: 1, balance: 10 }, 1);
    run.emit({
      type: 'torn',
      node: 'bank',
      life: 1,
      save: 0,
      cells: { books: books as never },
      kept: true,
    });
    run.crash('bank').start('bank').reply('m1', { receipt: 1, balance: 10 });
    expect(run.brokenRules).toEqual([]);
  });
});

describe('refused-is-final', () => {
  test('reports a call that is both refused and executed, in either order', () => {
    const run = asked();
    run.refuse('m1');
    run.executeDeposit('m1');
    expect(run.brokenRules).toEqual(['correct-result', 'refused-is-final']);
    const other = asked();
    other.executeDeposit('m1');
    other.refuse('m1');
    expect(other.brokenRules).toEqual(['refused-is-final']);
  });

  test('allows a call to be refused twice', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1', { method: 'closeAccount' });
    run.deliver(run.request('m1')).refuse('m1');
    run.refuse('m1');
    expect(run.brokenRules).toEqual([]);
  });
});

describe('books-only-grow', () => {
  test('reports an overwritten entry', () => {
    const run = asked().call('c2', 'm2');
    const before = run.books;
    run.executeDeposit('m1');
    run.saveBooks(run.booksAfterDeposit('m2', before));
    expect(run.brokenRules).toEqual(['books-only-grow']);
  });

  test('reports a skipped receipt number, and a deleted ledger', () => {
    const run = asked();
    const { lastPage, ...books } = run.booksAfterDeposit('m1');
    run.saveBooks({
      ...books,
      receipts: 2,
      lastPage: lastPage.map((entry) => ({ ...entry, receipt: 2 })),
    });
    expect(run.brokenRules).toEqual(['books-only-grow']);
    const other = asked();
    other.executeDeposit('m1');
    expect(other.save('bank', { books: null }).brokenRules).toEqual(['books-only-grow']);
  });

  test('allows old entries to drop out of `lastPage`', () => {
    const run = new HandWrittenBankRun();
    for (let i = 0; i < 300; i++) {
      run.call('c1', `m${i}`);
      run.returnOutcome(`m${i}`, okOutcome(run.answerCall(`m${i}`)));
    }
    expect(run.books.lastPage.length).toBe(32);
    expect(run.brokenRules).toEqual([]);
  });
});

describe('nothing-invented', () => {
  test('reports an entry with no matching call, or whose call was for a different server', () => {
    const run = new HandWrittenBankRun();
    run.saveBooks(run.booksAfterDeposit('ghost'));
    expect(run.brokenRules).toEqual(['nothing-invented']);
    const other = new HandWrittenBankRun().call('c1', 'm1', { to: 'c2' });
    other.executeDeposit('m1');
    expect(other.brokenRules).toEqual(['nothing-invented']);
  });

  test('reports an entry whose effect does not match the arguments of its call', () => {
    const run = asked();
    const books = run.booksAfterDeposit('m1');
    run.saveBooks({ ...books, balances: { alice: 11 } });
    expect(run.brokenRules).toContain('nothing-invented');
  });

  test('blames the client, not the bank, if the client changed the arguments', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1');
    run.send('c1', 'bank', { kind: 'request', id: 'r', method: 'deposit', args: { memo: 'm1' } });
    run.saveBooks({ ...run.booksAfterDeposit('m1'), balances: { alice: 11 } });
    expect(run.violations[0]).toMatchObject({ rule: 'nothing-invented', node: 'c1' });
  });

  test('accepts a correct transfer, a declined transfer and a change of owner', () => {
    const run = asked();
    run.executeDeposit('m1');
    const transfer = { from: 'alice', to: 'bob', amount: 7 };
    run
      .call('c1', 'm2', { method: 'transfer', args: transfer })
      .call('c1', 'm3', { method: 'transfer', args: transfer });
    run.call('c1', 'm4', { method: 'setOwner', args: { account: 'bob', owner: 'Bob' } });
    run.saveBooks(enter({ ...run.books, balances: { alice: 3, bob: 7 } }, 'transfer', 'm2'));
    run.saveBooks(enter(run.books, 'transfer', 'm3'));
    run.saveBooks(enter({ ...run.books, owners: { bob: 'Bob' } }, 'setOwner', 'm4'));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('money-is-conserved', () => {
  test('reports an unexplained increase in the total only once', () => {
    const run = asked();
    run.executeDeposit('m1');
    run.call('c1', 'm2', { method: 'transfer', args: { from: 'alice', to: 'bob', amount: 7 } });
    run.saveBooks(enter({ ...run.books, balances: { alice: 10, bob: 7 } }, 'transfer', 'm2'));
    expect(run.brokenRules).toContain('money-is-conserved');
    const { length } = run.violations;
    run.call('c1', 'm3').executeDeposit('m3');
    expect(run.violations.length).toBe(length);
  });

  test('counts a deposit twice if it was executed twice', () => {
    const run = asked();
    run.executeDeposit('m1');
    run.executeDeposit('m1');
    expect(run.brokenRules).toEqual(['at-most-once']);
  });
});

describe('bounds-server-memory', () => {
  const memory = (results: number): HandWrittenBankRun => {
    const run = asked();
    run.executeDeposit('m1');
    return run.save('bank', {
      memory: Array.from({ length: results }, (_, i) => `result ${i} `.padEnd(100, '.')),
    });
  };

  test('allows a server to store 64 results, but not a thousand', () => {
    expect(memory(64).brokenRules).toEqual([]);
    expect(memory(1000).brokenRules).toEqual(['bounds-server-memory']);
  });

  test('allows the result of a pending call and of 64 others, however large they are', () => {
    const large = 'x'.repeat(80_000);
    const store = (results: number) =>
      asked()
        .runStep('m1', large, 1)
        .save('bank', { memory: large.repeat(results) }).brokenRules;
    expect([store(65), store(66)]).toEqual([[], ['bounds-server-memory']]);
  });
});

test('a wrong result is not compared with an execution that a crash discarded', () => {
  const run = asked().runStep('m1', { receipt: 1, balance: 10 }, 1).crash('bank').start('bank');
  run.reply('m1', null);
  expect(run.violations[0]?.rule).toBe('correct-result');
  expect(run.violations[0]?.text).toContain("hasn't executed the call since its restart");
});
