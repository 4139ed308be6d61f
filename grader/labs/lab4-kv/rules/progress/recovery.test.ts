import { describe, expect, test } from 'vitest';
import { minorityFaultId } from '../../../../kit/minority.ts';
import {
  EXPIRED,
  get,
  HandWrittenKvRun,
  ok,
  REFUSED,
  SERVERS,
  UNKNOWN,
} from '../hand-written-run.ts';

const isolate = (run: HandWrittenKvRun, node: string, id: string): HandWrittenKvRun =>
  run.emit({ type: 'fault', kind: 'isolate', phase: 'begin', id, text: '', nodes: [node] });

describe('store-recovers', () => {
  function failTwice(run: HandWrittenKvRun, servers = SERVERS): readonly string[] {
    for (const id of [...servers, ...servers])
      run.end(run.ask('c1', id, get()), id === 'n2' ? UNKNOWN : REFUSED);
    return run.brokenRules;
  }

  test('blames the server that accepted the request, but only after 6 seconds', () => {
    const run = new HandWrittenKvRun();
    expect(failTwice(run.wait(5900))).toEqual([]);
    expect(failTwice(run.wait(200))).toEqual(['store-recovers']);
    expect(run.violations[0]?.node).toBe('n2');
  });

  test('allows a run that skips a server, gives up early or gets an answer in between', () => {
    const run = new HandWrittenKvRun().wait(7000);
    expect(failTwice(run, ['n1', 'n2'])).toEqual([]);
    for (let i = 0; i < 2; i++) run.end(run.ask('c1', 'n3', get(), 1), null);
    run.end(run.ask('c1', 'n3', get()), ok(null));
    expect(failTwice(run, ['n3'])).toEqual([]);
  });

  test('applies to a bare majority, but not during other faults', () => {
    const failDuring = (id: string): readonly string[] =>
      failTwice(isolate(new HandWrittenKvRun(), 'n3', id).wait(7000), ['n1', 'n2']);
    expect(failDuring(minorityFaultId('n3'))).toEqual(['store-recovers']);
    expect(failDuring('f1')).toEqual([]);
  });
});

describe('replicas-catch-up', () => {
  const apply = (run: HandWrittenKvRun, node: string, index: number): HandWrittenKvRun =>
    run.probe(node, 'apply', { index, command: null });

  /** Leaves n3 two entries behind, and reads from `asked` before and after `meanwhile`. */
  function findStuck(meanwhile: (run: HandWrittenKvRun) => void, asked = ['n3', 'n1']): string[] {
    const run = new HandWrittenKvRun();
    for (const id of ['n1', 'n2']) apply(apply(run, id, 1), id, 2);
    const read = (): void => {
      for (const id of asked) run.end(run.ask('c1', id, get()), id === 'n1' ? ok(null) : REFUSED);
    };
    read();
    meanwhile(run);
    read();
    return run.violations
      .filter(({ rule }) => rule === 'replicas-catch-up')
      .map(({ node }) => node);
  }

  test('blames a server that applies nothing for two minutes', () => {
    expect(findStuck((run) => run.wait(119_000))).toEqual([]);
    expect(findStuck((run) => run.wait(121_000))).toEqual(['n3']);
  });

  test('allows a server that is slow, is isolated or has had no request', () => {
    expect(findStuck((run) => apply(run.wait(100_000), 'n3', 1).wait(100_000))).toEqual([]);
    expect(findStuck((run) => isolate(run, 'n3', minorityFaultId('n3')).wait(121_000))).toEqual([]);
    expect(findStuck((run) => run.wait(121_000), ['n1'])).toEqual([]);
  });
});

describe('clerk-recovers', () => {
  function expire(run: HandWrittenKvRun, id: string, delay = 0): HandWrittenKvRun {
    for (let i = 0; i < 20; i++) run.apply({ register: true });
    const call = run.call('c1', get());
    run.exchange(run.request('c1', 'n1', get(), `${id} 1`), EXPIRED);
    return run.wait(delay).end(call, UNKNOWN).wait(1);
  }

  test('an expiry excuses the pending call, but not the next one', () => {
    const run = expire(new HandWrittenKvRun(), 'a', 10_000);
    run.call('c1', get());
    expect(run.wait(5900).brokenRules).not.toContain('clerk-recovers');
    expect(run.wait(200).brokenRules).toContain('clerk-recovers');
  });

  test.each([false, true])('an expiry is cited unless the client restarted: %s', (hasRestarted) => {
    const run = expire(new HandWrittenKvRun(), 'a');
    if (hasRestarted) run.crash('c1').start('c1');
    run.call('c1', get());
    const violation = run.wait(7000).violations.find(({ rule }) => rule === 'clerk-recovers');
    expect(violation?.text.includes('session-expired')).toBe(!hasRestarted);
    expect(violation?.proof).toHaveLength(hasRestarted ? 2 : 3);
  });

  test('clerks have no time limit while a server is isolated', () => {
    const run = isolate(expire(new HandWrittenKvRun(), 'a'), 'n3', minorityFaultId('n3'));
    for (const client of ['c1', 'c2']) run.call(client, get());
    expect(run.wait(9000).brokenRules).toEqual([]);
  });

  test.each([
    ['is reported', false, ['clerk-recovers']],
    ['is allowed if other clerks are busy', true, []],
  ])('a third failure in a row %s', (_, isBusy, rules) => {
    const run = new HandWrittenKvRun();
    if (isBusy) run.call('c2', get());
    expect(expire(expire(run, 'a'), 'b').brokenRules).toEqual([]);
    expect(expire(run, 'c').brokenRules).toEqual(rules);
  });
});
