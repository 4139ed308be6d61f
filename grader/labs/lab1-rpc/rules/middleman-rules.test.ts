import { describe, expect, test } from 'vitest';
import type { Plain } from '#harness';
import type { SentDatagram } from '../../../tests/support/kit/hand-written-run.ts';
import { okOutcome, HandWrittenBankRun } from './hand-written-run.ts';

const altered = ({ message }: SentDatagram, fields: object): Plain => ({
  ...(message as object),
  ...fields,
});

describe('ignores-forgeries', () => {
  test('reports a call that returns a forged reply', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1');
    run.request('m1');
    const result = okOutcome({ receipt: 1, balance: 10 });
    run
      .deliver(run.send('bank', 'c1', { kind: 'reply', id: 'r-m1', result }, true))
      .returnOutcome('m1', result);
    expect(run.brokenRules).toEqual(['ignores-forgeries']);
  });

  test('reports a ledger entry caused by an altered request', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1');
    const sent = run.request('m1');
    run.deliver(
      run.tamper(sent, altered(sent, { args: { memo: 'm1', account: 'alice', amount: 99 } })),
    );
    run.saveBooks({ ...run.booksAfterDeposit('m1'), balances: { alice: 99 } });
    expect(run.brokenRules).toContain('ignores-forgeries');
  });

  test('reports a bank that executes a request meant for a different bank', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1', { to: 'c2' });
    const { message } = run.request('m1', 'r-m1', 'c2');
    run.deliver(run.send('c1', 'bank', message, true)).executeDeposit('m1');
    expect(run.brokenRules).toContain('ignores-forgeries');
  });

  test('allows an ignored forgery, a replayed reply, and a request with an added field', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1');
    const sent = run.request('m1');
    const again = run.request('m1');
    run.deliver(run.tamper(sent, altered(sent, { id: 'r-m2' })));
    run.deliver(run.tamper(again, altered(again, { colour: 'blue' })));
    const value = run.executeDeposit('m1');
    const reply = run.reply('m1', value);
    run
      .deliver(run.send('bank', 'c1', { ...(reply.message as object) }, true))
      .returnOutcome('m1', okOutcome(value));
    expect(run.finishAt(9000)).toEqual([]);
  });
});

describe('few-messages-and-bytes', () => {
  const calls = (messages: number, ...thrift: readonly Plain[]): readonly string[] => {
    const run = new HandWrittenBankRun({ thrift });
    for (let i = 1; i <= 20; i++) {
      run.call('c1', `m${i}`);
      run.returnOutcome(`m${i}`, okOutcome(run.answerCall(`m${i}`)));
      for (let n = 2; n < messages; n++)
        run.send('c1', 'bank', { kind: 'note', extra: 'x'.repeat(500) });
    }
    return run.finishAt(9000);
  };

  test('reports too many messages per call, and oversized messages', () => {
    expect(calls(3, { from: 1, to: 20, messages: 2.2, bytes: 999 })).toEqual([
      'few-messages-and-bytes',
    ]);
    expect(calls(4, { from: 1, to: 20, messages: 4, bytes: 200 })).toEqual([
      'few-messages-and-bytes',
    ]);
  });

  test('allows two messages per call, and ignores calls outside the budgeted range', () => {
    expect(calls(2, { from: 1, to: 20, messages: 2.2, bytes: 256 })).toEqual([]);
    expect(calls(4, { from: 21, to: 40, messages: 2.2, bytes: 256 })).toEqual([]);
  });
});
