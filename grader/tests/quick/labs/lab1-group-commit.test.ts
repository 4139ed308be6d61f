import { expect, test } from 'vitest';
import { startWith } from '../../../../labs/lab1-rpc/node.ts';
import type { Books, Step } from '../../../../labs/lab1-rpc/types.ts';
import { solutionEntry, solutionFolder } from '../../../course/paths.ts';
import { findLab } from '../../../labs/run-scenario.ts';
import { runOnce } from '../../../engine/run/run.ts';
import { defineScenario, kit } from '../../../labs/lab1-rpc/story/index.ts';
import { HandWrittenBankRun } from '../../../labs/lab1-rpc/rules/hand-written-run.ts';

const { parts } = await import(solutionEntry(findLab('lab1')));
const { AtMostOnceServer } = await import(`${solutionFolder(findLab('lab1'))}/server.ts`);
type Call = { readonly method: string; readonly args: unknown };

const MEMOS = Array.from({ length: 40 }, (_, i) => `m${i}`);

function startCalls(): HandWrittenBankRun {
  const run = new HandWrittenBankRun();
  for (const memo of MEMOS) run.call('c1', memo).deliver(run.request(memo));
  return run;
}

function deposit(run: HandWrittenBankRun, memo: string, before: Books): Books {
  const books = run.booksAfterDeposit(memo, before);
  const value = { receipt: books.receipts, balance: books.receipts * 10 };
  run.runStep(memo, value, books.receipts, 0, before.lastPage.at(-32)?.memo);
  return books;
}

const depositAll = (run: HandWrittenBankRun, memos: readonly string[]): Books =>
  memos.reduce((books, memo) => deposit(run, memo, books), run.books);

test('reads and discarded steps are not mistaken for entries of a large save', () => {
  const run = startCalls();
  depositAll(run, MEMOS.toReversed());
  let { books } = run;
  for (const memo of MEMOS) {
    deposit(run, memo, run.books);
    const before = books;
    books = deposit(run, memo, books);
    deposit(run, 'never saved', before);
    run.runStep('read', { balance: 0 }, books.receipts);
  }
  depositAll(run, MEMOS.slice(0, 5).toReversed());
  run.saveBooks(books);
  MEMOS.forEach((memo, i) => run.reply(memo, { receipt: i + 1, balance: (i + 1) * 10 }));
  expect(run.brokenRules).toEqual([]);
});

test('a save may add several pages, after a discarded attempt at the same receipts', () => {
  const run = new HandWrittenBankRun();
  const memos = Array.from({ length: 100 }, (_, i) => `m${i}`);
  for (const memo of memos) run.call('c1', memo).deliver(run.request(memo));
  const start = depositAll(run, memos.slice(0, 3));
  depositAll(run, ['m0', 'never saved', 'm2']);
  run.saveBooks(memos.slice(3).reduce((books, memo) => deposit(run, memo, books), start));
  memos.forEach((memo, i) => run.reply(memo, { receipt: i + 1, balance: (i + 1) * 10 }));
  expect(run.brokenRules).toEqual([]);
});

const SWAPPED = ['m1', 'm0', ...MEMOS.slice(2)];

test('of two orders that produce the same ledger, the last one counts', () => {
  const [last, first] = [SWAPPED, MEMOS].map((replied) => {
    const run = startCalls();
    expect(depositAll(run, MEMOS)).toEqual(depositAll(run, SWAPPED));
    run.saveBooks(depositAll(run, SWAPPED));
    replied.forEach((memo, i) => run.reply(memo, { receipt: i + 1, balance: (i + 1) * 10 }));
    return run.violations[0]?.text;
  });
  expect(last).toBeUndefined();
  expect(first).toContain('It must save the order that it ran last');
});

test('repeating the steps in the same order is not blamed for a wrong reply', () => {
  const run = startCalls();
  depositAll(run, MEMOS);
  run.saveBooks(depositAll(run, MEMOS)).reply('m0', { receipt: 2, balance: 20 });
  expect(run.violations[0]?.text).not.toContain('order');
});

test.each([
  ['at-most-once', ['m0', ...MEMOS]],
  ['nothing-invented', ['ghost', ...MEMOS]],
  ['saves-before-replying', MEMOS.slice(1)],
])('%s covers the start of a large save', (rule, memos) => {
  const run = startCalls();
  deposit(run, 'm0', run.books);
  run.saveBooks(depositAll(run, memos));
  const receipt = Math.max(1, memos.indexOf('m0') + 1);
  run.reply('m0', { receipt, balance: receipt * 10 });
  expect(run.brokenRules).toEqual([rule]);
});

test('the balances of a large save must include its oldest entries', () => {
  const run = startCalls();
  run.saveBooks({ ...depositAll(run, MEMOS), balances: { alice: 320 } });
  expect(run.brokenRules).toEqual(['nothing-invented', 'money-is-conserved']);
});

/** A correct server that collects calls for 50 ms and saves them together. */
class BatchingServer extends AtMostOnceServer {
  readonly #queue: { call: Call; step: Step }[] = [];

  async work(next: Call): Promise<void> {
    this.markStarted(next);
    const ready = { call: next, step: await this.service.begin(next.method, next.args) };
    if (this.#queue.push(ready) > 1) return;
    await this.env.sleep(50);
    let [books, memory] = [this.loadBooks(), this.loadMemory()];
    const replies = this.#queue.splice(0).map(({ call, step }) => {
      const after = step(books);
      const result = { status: 'ok', value: after.value } as const;
      [books, memory] = [after.books, this.memoryAfter(memory, call, result)];
      this.markEnded(call);
      return { call, result };
    });
    this.save(books, memory);
    for (const { call, result } of replies) this.reply(call, result);
  }
}

test('a server that saves 40 calls at once passes, even if their replies are lost', async () => {
  const start = startWith({
    ...parts,
    createServer: (env, service) => new BatchingServer(env, service).serve(),
  });
  const scenario = defineScenario({
    steps: ['C1'],
    points: 1,
    title: '40 calls arrive together.',
    shape: 'story',
    witnesses: {},
    async run(story) {
      story.addBank();
      story.addClients(['c0', 'c1', 'c2', 'c3']);
      const memos = MEMOS.map(() => story.nextMemo());
      const { askedAgain } = story.dropReplies(memos);
      const args = { account: 'alice', amount: 1 };
      await Promise.all(
        memos.map((memo, i) => story.call(`c${i % 4}`, 'deposit', { memo, ...args })),
      );
      expect(askedAgain.size).toBe(40);
    },
  });
  const run = await runOnce({ kit, scenario, program: () => ({ start }) as never, seed: '1' });
  expect(run.violation?.text ?? run.error ?? run.verdict).toBe('pass');
});
