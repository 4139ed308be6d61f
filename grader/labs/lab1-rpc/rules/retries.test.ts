import { describe, expect, test } from 'vitest';
import { createDice, type Millis } from '#harness';
import { HandWrittenBankRun } from './hand-written-run.ts';

describe('backs-off in a long silence', () => {
  /** Whether twenty calls violate `backs-off` if they retry with these pauses for a minute. */
  function breaksRule(pause: (attempt: number) => Millis): boolean {
    const run = new HandWrittenBankRun({ silenceUntil: 9000 });
    const tries: { at: Millis; memo: string }[] = [];
    for (let i = 0; i < 20; i++) {
      run.call('c1', `m${i}`, { within: 100_000 });
      for (let at = 0, attempt = 0; at < 60_000; at += pause(attempt++))
        tries.push({ at, memo: `m${i}` });
    }
    for (const { at, memo } of tries.toSorted((a, b) => a.at - b.at)) run.at(at).request(memo);
    return run.brokenRules.includes('backs-off');
  }
  const grown = (attempt: number): Millis => Math.min(1900, 100 * 2 ** attempt);

  test('reports a pause that drops to zero after long ones', () => {
    expect(breaksRule((attempt) => (attempt === 25 ? 0 : grown(attempt)))).toBe(true);
  });

  test('reports a backoff that starts over', () => {
    expect(breaksRule((attempt) => grown(attempt % 12))).toBe(true);
  });

  test('more than 40 requests in any nine seconds are reported', () => {
    expect(breaksRule((attempt) => (attempt > 20 ? 200 : grown(attempt)))).toBe(true);
  });

  test('accepts full jitter, although some of its pauses are short', () => {
    const dice = createDice('full jitter', 'test');
    for (let i = 0; i < 5; i++)
      expect(breaksRule((attempt) => dice.uniform() * grown(attempt))).toBe(false);
  });
});

describe('refusals', () => {
  const refused = (): HandWrittenBankRun => {
    const run = new HandWrittenBankRun().call('c1', 'm1', { method: 'closeAccount' });
    run.deliver(run.request('m1'));
    return run.at(100).deliver(run.refuse('m1'));
  };

  test('reports a request sent after a refusal arrives, but not at the same instant', () => {
    const [early, late] = [refused(), refused().at(400)];
    for (const run of [early, late]) run.request('m1');
    expect([early.brokenRules, late.brokenRules]).toEqual([[], ['quiet-after-end']]);
  });

  test('a server may refuse a deposit only if the call is no longer pending', () => {
    const run = new HandWrittenBankRun().call('c1', 'm1', { within: 50 }).call('c1', 'm2');
    for (const memo of ['m1', 'm2']) run.deliver(run.request(memo));
    run.at(50).returnOutcome('m1', { status: 'unknown' }).refuse('m1');
    expect(run.brokenRules).toEqual([]);
    run.refuse('m2');
    expect(run.brokenRules).toEqual(['correct-result']);
  });
});
