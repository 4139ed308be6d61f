import { describe, expect, test } from 'vitest';
import type { Index } from '#lab3';
import { get, HandWrittenKvRun, ok, put, toSession } from '../hand-written-run.ts';

/** Creates log entries in their on-disk format. */
const createEntries = (count: number) =>
  Array.from({ length: count }, (_, i) => ({ term: 1, command: { operation: put(`v${i}.`) } }));

class LogRun extends HandWrittenKvRun {
  applyMany(count: number): this {
    for (const { command } of createEntries(count)) this.apply(command);
    return this;
  }

  /** Saves a log with `count` entries after `lastIncludedIndex`. */
  saveLog(server: string, count: number, lastIncludedIndex: Index = 0): this {
    const log = { lastIncludedIndex, lastIncludedTerm: 1, entries: createEntries(count) };
    return this.save(server, { log });
  }

  saveSnapshot(server: string, lastIncludedIndex: Index, data: string): this {
    return this.save(server, { snapshot: { lastIncludedIndex, lastIncludedTerm: 1, data } });
  }
}

describe('log-stays-short', () => {
  test('a log with 61 applied entries is reported, and one with 60 is not', () => {
    const run = new LogRun().applyMany(60).saveLog('n2', 65).wait(200);
    expect(run.brokenRules).toEqual([]);
    run.applyMany(1).saveLog('n2', 66).wait(200);
    expect(run.brokenRules).toEqual(['log-stays-short']);
    expect(run.violations[0]).toMatchObject({ node: 'n2' });
    expect(run.violations[0]?.text).toContain("n2's disk holds 61 applied entries");
    const [first, last] = run.violations[0]?.proof ?? [];
    expect(first?.text).toBe('saves its log, having applied up to entry 61');
    expect(last).toMatchObject({
      at: (first?.at ?? 0) + 100,
      text: 'its log still starts at entry 1',
    });
  });

  test('a server that catches up may save its snapshot a little later', () => {
    const run = new LogRun().applyMany(100).saveLog('n3', 100).wait(5);
    run.saveSnapshot('n3', 90, '').saveLog('n3', 10, 90).wait(500);
    expect(run.brokenRules).toEqual([]);
  });

  test('time in which a server is paused or dead does not count', () => {
    const run = new LogRun().applyMany(100).saveLog('n3', 100).emit({ type: 'pause', node: 'n3' });
    run.wait(500).emit({ type: 'resume', node: 'n3' }).wait(5).saveLog('n3', 10, 90).wait(500);
    run.saveLog('n2', 100).crash('n2').wait(500);
    expect(run.brokenRules).toEqual([]);
  });

  test('the log may be long if it is no larger than the snapshot', () => {
    const run = new LogRun().applyMany(80).saveSnapshot('n1', 0, 'x'.repeat(6000));
    run.saveLog('n1', 80).wait(500);
    expect(run.brokenRules).toEqual([]);
  });

  test('a follower that has not applied its log yet needs no snapshot', () => {
    const run = new LogRun().saveLog('n1', 100).wait(500);
    expect(run.brokenRules).toEqual([]);
  });
});

describe('snapshot-is-small', () => {
  /** 100 clerks have each written 200 characters to one key. */
  function afterManyClerks(): LogRun {
    const run = new LogRun();
    let held: string | null = null;
    for (let i = 1; i <= 100; i++) {
      const value = `v${i}.`.padEnd(200, '-');
      run.complete('c1', put(value), held, `a${i} 1`);
      held = value;
    }
    return run;
  }
  const createSnapshot = (sessions: number): string =>
    JSON.stringify(
      Array.from({ length: sessions }, (_, i) => ({
        ...toSession(`a${i} 1`),
        request: put('v'.repeat(200)),
        reply: ok('v'.repeat(200)),
      })),
    );

  test('reports a snapshot that contains every session ever opened', () => {
    const run = afterManyClerks().saveSnapshot('n1', 100, createSnapshot(100));
    expect(run.brokenRules).toEqual(['snapshot-is-small']);
    expect(run.violations[0]?.text).toMatch(/^n1 saved a snapshot of \d+ bytes\..* 40 sessions/);
  });

  test('40 sessions fit, even with their requests and replies', () => {
    const run = afterManyClerks().saveSnapshot('n1', 100, createSnapshot(40));
    expect(run.brokenRules).toEqual([]);
  });

  test('allows for values that have grown through unconfirmed appends', () => {
    const run = new LogRun();
    for (let i = 0; i < 100; i++)
      run.call('c2', { op: 'append', key: 'x', value: 'v'.repeat(250) });
    run.call('c2', get());
    expect(run.saveSnapshot('n1', 100, 'v'.repeat(25_000)).brokenRules).toEqual([]);
  });
});
