import { describe, expect, test } from 'vitest';
import { EXPIRED, get, HandWrittenKvRun, ok, put, UNKNOWN } from '../hand-written-run.ts';

/** Starts a run in which c1 has a pending call with a one-second deadline. */
function called() {
  const run = new HandWrittenKvRun();
  return { run, call: run.call('c1', put('v1.'), { within: 1000 }) };
}
const fault = { type: 'fault', id: 'f1', text: '', nodes: ['c1'] } as const;

describe('ends-by-deadline', () => {
  test('reports a call that is still pending after its deadline', () => {
    const { run } = called();
    run.wait(1029);
    expect(run.brokenRules).toEqual([]);
    run.wait(2);
    expect(run.brokenRules).toEqual(['ends-by-deadline']);
    expect(run.violations[0]).toMatchObject({ node: 'c1' });
    expect(run.violations[0]?.text).toContain('pending after 1030 ms. Its deadline was 1000 ms');
  });

  test('the default deadline is ten seconds', () => {
    const run = new HandWrittenKvRun();
    run.emit({ ...fault, phase: 'begin' }).call('c1', put('v1.'));
    run.wait(10_200);
    expect(run.brokenRules).toEqual([]);
    run.wait(100);
    expect(run.brokenRules).toEqual(['ends-by-deadline']);
  });

  test('a call may end exactly at its deadline', () => {
    const { run, call } = called();
    run.wait(1000).end(call, UNKNOWN).wait(5000);
    expect(run.brokenRules).toEqual([]);
  });

  test('a pause extends the deadline, and a crash cancels it', () => {
    const paused = called();
    paused.run.wait(100).emit({ type: 'pause', node: 'c1' }).wait(4000);
    paused.run.emit({ type: 'resume', node: 'c1' }).wait(5).end(paused.call, UNKNOWN);
    expect(paused.run.brokenRules).toEqual([]);
    const { run } = called();
    run.wait(100).crash('c1').wait(100).start('c1').wait(4000);
    expect(run.brokenRules).toEqual([]);
  });

  test('a slow clock gives a call more time', () => {
    const { run, call } = called();
    run
      .emit({ ...fault, phase: 'begin', rate: 0.5 })
      .wait(1990)
      .end(call, UNKNOWN);
    expect(run.brokenRules).toEqual([]);
  });
});

describe('honest-outcome', () => {
  test('a clerk that gives up early is reported', () => {
    const { run, call } = called();
    run.wait(900).end(call, UNKNOWN);
    expect(run.brokenRules).toEqual(['honest-outcome']);
    expect(run.violations[0]).toMatchObject({ node: 'c1' });
    expect(run.violations[0]?.text).toContain('after 900 ms, but its deadline was 1000 ms');
  });

  test('a call must return ok or unknown', () => {
    const { run, call } = called();
    run.wait(900).end(call, EXPIRED);
    expect(run.brokenRules).toEqual(['honest-outcome']);
    const other = called();
    other.run.end(other.call, null);
    expect(other.run.brokenRules).toEqual(['honest-outcome']);
  });

  test('a call may end early because of a fast clock or an imprecise timer', () => {
    const fast = called();
    fast.run
      .emit({ ...fault, phase: 'begin', rate: 2 })
      .wait(505)
      .end(fast.call, UNKNOWN);
    expect(fast.run.brokenRules).toEqual([]);
    const { run, call } = called();
    run.wait(985).end(call, UNKNOWN);
    expect(run.brokenRules).toEqual([]);
  });

  test('a clerk whose session has expired may end the call immediately', () => {
    const { run, call } = called();
    for (let i = 0; i < 20; i++) run.apply({ register: true });
    run.exchange(run.request('c1', 'n1', put('v1.'), 'a 1'), EXPIRED).end(call, UNKNOWN);
    expect(run.brokenRules).toEqual([]);
  });

  test('a single request may have any outcome', () => {
    const run = new HandWrittenKvRun();
    for (const outcome of [UNKNOWN, EXPIRED, null, ok(null)])
      run.end(run.ask('c1', 'n2', get()), outcome);
    expect(run.brokenRules).toEqual([]);
  });
});
