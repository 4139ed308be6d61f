/** Part D: tests for a compacted log, and a sample scenario. Run with `npm run open lab3`. */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab3';
import { describe, expect, test } from 'vitest';
import { compact, emptyLog, entriesFrom, entryAt, lastIndex, termAt, type Log } from './log.ts';
import { matches, merged } from './replication.ts';
import { besideSnapshot } from './snapshots.ts';

const entries = (terms: string) => [...terms].map((term) => ({ term: +term, command: `t${term}` }));
/** Builds entries 5, 6, … from their terms, after a snapshot that ends at index 4, term 2. */
const trimmed = (terms: string): Log => ({
  lastIncludedIndex: 4,
  lastIncludedTerm: 2,
  entries: entries(terms),
});
const terms = (log: Log): string => log.entries.map(({ term }) => term).join('');

describe('D1: a trimmed log', () => {
  test('looks up terms by absolute index', () => {
    const log = trimmed('233');
    expect([3, 4, 5, 7, 8].map((index) => termAt(log, index))).toEqual([
      undefined,
      2,
      2,
      3,
      undefined,
    ]);
    expect(lastIndex(log)).toBe(7);
    expect(entryAt(log, 6)).toEqual({ term: 3, command: 't3' });
    expect(entriesFrom(log, 6, 9).map(({ term }) => term)).toEqual([3, 3]);
  });

  test('can be compacted whether or not it already has a snapshot', () => {
    expect(compact(trimmed('233'), 6)).toEqual({
      lastIncludedIndex: 6,
      lastIncludedTerm: 3,
      entries: entries('3'),
    });
    expect(compact({ ...emptyLog, entries: entries('12') }, 2)).toEqual({
      lastIncludedIndex: 2,
      lastIncludedTerm: 2,
      entries: [],
    });
  });

  test('accepts entries that start after the snapshot or overlap it', () => {
    expect(matches(trimmed('23'), { prevLogIndex: 4, prevLogTerm: 2 })).toBe(true);
    expect(terms(merged(trimmed('2'), 4, entries('23')))).toBe('23');
    expect(terms(merged(trimmed('2'), 2, entries('2223')))).toBe('23');
  });
});

describe('besideSnapshot: a snapshot at index/term, and a log with entries 5, 6, …', () => {
  test.each([
    ['the last entry matches: keep the later entries', '233', 6, 3, '3'],
    ['the last entry conflicts: discard the log', '233', 6, 4, ''],
    ['the log ends before the snapshot', '2', 9, 4, ''],
    ['an older snapshot changes nothing', '233', 3, 2, '233'],
  ])('%s', (_why, own, lastIncludedIndex, lastIncludedTerm, expected) => {
    const log = besideSnapshot(trimmed(own), { lastIncludedIndex, lastIncludedTerm });
    expect(terms(log)).toBe(expected);
    expect(log.lastIncludedIndex).toBe(Math.max(4, lastIncludedIndex));
  });
});

const lagging = defineScenario({
  steps: ['D2'],
  points: 0,
  title: 'a server that missed compacted entries catches up from a snapshot.',
  note: '15-raft-snapshots#installing-a-snapshot',
  shape: 'story',
  witnesses: {},
  async run(story) {
    story.startServers(3, { snapshotEvery: 5 });
    const leader = await story.waitForLeader();
    const [other = ''] = leader === undefined ? [] : story.otherServers(leader);
    const away = story.nemesis.isolate(other);
    for (let i = 0; i < 12; i++) await story.proposeToLeader();
    await story.sleep(500);
    away.end();
    story.nemesis.endAllFaults();
    await story.proposeToLeader();
    await story.sleep(2000);
  },
});

test('D2: a server that missed compacted entries catches up from a snapshot', async () => {
  const { run, timeline } = await runScenario(lagging, { lab: 'lab3' });
  expect(run.verdict, timeline()).toBe('pass');
});
