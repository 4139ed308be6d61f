import { describe, expect, test } from 'vitest';
import type { Entry } from '../../../../../labs/lab3-raft/types.ts';
import {
  createEntry,
  createLog,
  createAppendRefusal,
  HandWrittenRaftRun,
  createAppendSuccess,
} from '../hand-written-run.ts';

const FIVE = ['n1', 'n2', 'n3', 'n4', 'n5'];

/** n1 leads five servers in term 1. Only n1 and n2 have the entries x1 to x3. */
function withThreeEntries(): { run: HandWrittenRaftRun; log: readonly Entry[] } {
  const run = new HandWrittenRaftRun({}, FIVE).elect('n1', 1, ['n2', 'n3']);
  let log: readonly Entry[] = [];
  for (const command of ['x1', 'x2', 'x3']) log = run.proposeAndSave('n1', 1, log, command);
  run.replicate('n1', 'n2', 1, log);
  return { run, log };
}

/** Extends the run above: n3 wins term 2 and appends y1, which it hasn't replicated. */
function diverged(): { run: HandWrittenRaftRun; log: readonly Entry[]; other: readonly Entry[] } {
  const { run, log } = withThreeEntries();
  run.elect('n3', 2, ['n4', 'n5']);
  const other = run.proposeAndSave('n3', 2, [], 'y1');
  return { run, log, other };
}

describe('consistency-check', () => {
  test('reports accepting entries after a gap', () => {
    const { run, log } = withThreeEntries();
    const came = run.deliver(run.append('n1', 'n3', 1, [2, 1], log.slice(2)));
    run.reply(came, createAppendSuccess(1));
    expect(run.brokenRules).toEqual(['consistency-check']);
    expect(run.violations[0]?.text).toBe(
      'n3 accepts AppendEntries with prevLogIndex 2/t1, but it has no entry there: ' +
        'its disk has an empty log.',
    );
  });

  test('also checks heartbeats', () => {
    const { run } = withThreeEntries();
    run.exchange(run.append('n1', 'n3', 1, [3, 1]), createAppendSuccess(1));
    expect(run.brokenRules).toEqual(['consistency-check']);
  });

  test('reports entries saved at the wrong index', () => {
    const { run, log } = withThreeEntries();
    run.deliver(run.append('n1', 'n3', 1, [2, 1], log.slice(2)));
    run.save('n3', { log: createLog(log.slice(2)) });
    expect(run.brokenRules).toContain('consistency-check');
  });

  test('treats a prevLogIndex that the snapshot covers as a match', () => {
    const { run, log } = withThreeEntries();
    for (const [i, { command }] of log.entries()) run.apply('n1', i + 1, command);
    run.violations.length = 0;
    const cells = { snapshot: { lastIncludedIndex: 2, lastIncludedTerm: 1, data: 0 } };
    run.save('n2', { ...cells, log: createLog(log.slice(2), [2, 1]) });
    run.violations.length = 0;
    run.exchange(run.append('n1', 'n2', 1, [1, 1], log.slice(1)), createAppendSuccess(1));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('ack-durable', () => {
  test('reports an acknowledgment sent before the entries are saved', () => {
    const { run, log } = withThreeEntries();
    run.exchange(run.append('n1', 'n3', 1, [0, 0], log), createAppendSuccess(1));
    expect(run.brokenRules).toEqual(['ack-durable']);
    expect(run.violations[0]?.text).toContain(`didn't include "log"`);
  });

  test('reports acknowledging entries that are partly saved or only in memory', () => {
    const { run, log } = withThreeEntries();
    const came = run.deliver(run.append('n1', 'n3', 1, [0, 0], log));
    run.save('n3', { log: createLog(log.slice(0, 2)) }).reply(came, createAppendSuccess(1));
    expect(run.brokenRules).toEqual(['ack-durable']);
    expect(run.violations[0]?.text).not.toContain("didn't include");
    const pipelined = withThreeEntries();
    pipelined.run.deliver(pipelined.run.append('n1', 'n3', 1, [0, 0], log));
    pipelined.run.exchange(pipelined.run.append('n1', 'n3', 1, [3, 1]), createAppendSuccess(1));
    expect(pipelined.run.brokenRules).toEqual(['ack-durable']);
  });

  test('allows acknowledging entries that a later leader has since replaced', () => {
    const { run, log, other } = diverged();
    const late = run.deliver(run.append('n1', 'n2', 1, [0, 0], log));
    const came = run.deliver(run.append('n3', 'n2', 2, [0, 0], other));
    run.save('n2', { currentTerm: 2, votedFor: null, log: createLog(other) });
    run.reply(late, createAppendSuccess(2));
    run.reply(came, createAppendSuccess(2));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('accepts-matching-entries', () => {
  test('reports a refusal when the logs match', () => {
    const { run } = withThreeEntries();
    run.exchange(run.append('n1', 'n2', 1, [2, 1]), createAppendRefusal(1));
    expect(run.brokenRules).toEqual(['accepts-matching-entries']);
    const { run: first } = withThreeEntries();
    first.exchange(first.append('n1', 'n2', 1, [0, 0]), createAppendRefusal(1));
    expect(first.violations[0]?.text).toMatch(/although every log matches at index 0\.$/);
  });

  test('after a conflict, reports a refusal only if the match is before the conflict', () => {
    const refuse = (previous: [index: number, term: number]): readonly string[] => {
      const { run, log } = withThreeEntries();
      for (const id of ['n4', 'n5']) run.save(id, { currentTerm: 1, votedFor: null });
      for (const id of ['n3', 'n4', 'n5']) run.replicate('n1', id, 1, log.slice(0, 1));
      run.elect('n3', 2, ['n4', 'n5'], [1, 1]).proposeAndSave('n3', 2, log.slice(0, 1), 'y2');
      run.save('n2', { currentTerm: 2, votedFor: null });
      run.exchange(run.append('n3', 'n2', 2, [2, 2]), createAppendRefusal(2));
      run.exchange(run.append('n3', 'n2', 2, previous), createAppendRefusal(2));
      return run.brokenRules;
    };
    expect(refuse([0, 0])).toEqual(['accepts-matching-entries']);
    expect(refuse([1, 1])).toEqual(['accepts-matching-entries']);
    // The follower may already have removed entry 2 from its memory.
    expect(refuse([2, 1])).not.toContain('accepts-matching-entries');
  });

  test('reports restores-from-disk if a restarted server refuses its own last entry', () => {
    const { run } = withThreeEntries();
    run.restart('n2').exchange(run.append('n1', 'n2', 1, [3, 1]), createAppendRefusal(1));
    expect(run.brokenRules).toEqual(['restores-from-disk', 'accepts-matching-entries']);
  });

  test('allows refusing a mismatched entry or a request from an older term', () => {
    const { run, log, other } = diverged();
    run.exchange(run.append('n3', 'n2', 2, [1, 2]), createAppendRefusal(2));
    run.deliver(run.append('n3', 'n2', 2, [0, 0], other));
    run.reply(run.deliver(run.append('n1', 'n2', 1, [3, 1], [])), createAppendRefusal(2));
    run.exchange(run.append('n1', 'n3', 1, [3, 1], log.slice(3)), createAppendRefusal(2));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('delayed refusals', () => {
  test("allows refusing a request that didn't match on arrival, even if it does now", () => {
    const { run, log } = withThreeEntries();
    const beat = run.deliver(run.append('n1', 'n3', 1, [3, 1]));
    const came = run.deliver(run.append('n1', 'n3', 1, [0, 0], log));
    run.save('n3', { log: createLog(log) }).reply(came, createAppendSuccess(1));
    run.reply(beat, createAppendRefusal(1));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('truncate-on-conflict, leader-append-only', () => {
  test('reports truncation by a delayed request with fewer entries', () => {
    const { run, log } = withThreeEntries();
    run.deliver(run.append('n1', 'n2', 1, [0, 0], log.slice(0, 1)));
    run.save('n2', { log: createLog(log.slice(0, 1)) });
    expect(run.brokenRules).toEqual(['truncate-on-conflict']);
    expect(run.violations[0]?.text).toContain('removes entry 2');
  });

  test('reports truncation by a heartbeat, or without any request', () => {
    const { run, log } = withThreeEntries();
    run.deliver(run.append('n1', 'n2', 1, [1, 1]));
    run.save('n2', { log: createLog(log.slice(0, 1)) });
    expect(run.brokenRules).toEqual(['truncate-on-conflict']);
    const idle = withThreeEntries().run.save('n2', { log: createLog([]) });
    expect(idle.brokenRules).toEqual(['truncate-on-conflict']);
  });

  test('reports truncation by a request from an older term', () => {
    const { run, log, other } = diverged();
    const came = run.deliver(run.append('n3', 'n2', 2, [0, 0], other));
    run
      .save('n2', { currentTerm: 2, votedFor: null, log: createLog(other) })
      .reply(came, createAppendSuccess(2));
    run.deliver(run.append('n1', 'n2', 1, [0, 0], log));
    run.save('n2', { log: createLog(log) });
    expect(run.brokenRules).toEqual(['refuses-old-terms', 'truncate-on-conflict']);
  });

  test('reports leader-append-only when a leader removes entries', () => {
    const { run, log } = withThreeEntries();
    run.save('n1', { log: createLog(log.slice(0, 2)) });
    expect(run.brokenRules).toEqual(['leader-append-only', 'truncate-on-conflict']);
  });

  test('reports restores-from-disk if a restarted server overwrites its log', () => {
    const { run, log } = withThreeEntries();
    run.restart('n2').deliver(run.append('n1', 'n2', 1, [0, 0], log.slice(0, 1)));
    run.save('n2', { log: createLog([]) });
    expect(run.brokenRules).toContain('restores-from-disk');
  });

  test('allows truncation on a conflict in the entries or at prevLogIndex', () => {
    const { run, other } = diverged();
    run.deliver(run.append('n3', 'n2', 2, [0, 0], other));
    run.save('n2', { currentTerm: 2, votedFor: null, log: createLog(other) });
    expect(run.brokenRules).toEqual([]);
    const prev = diverged();
    prev.run.exchange(prev.run.append('n3', 'n2', 2, [1, 2]), createAppendRefusal(2));
    prev.run.save('n2', { log: createLog([]) });
    expect(prev.run.brokenRules).toEqual([]);
  });

  test('reports a leader whose requests contradict each other within a term', () => {
    const { run } = withThreeEntries();
    run.append('n1', 'n3', 1, [0, 0], [createEntry(1, 'x1')]);
    run.append('n1', 'n3', 1, [1, 0]);
    expect(run.brokenRules).toContain('leader-append-only');
  });
});

describe('log-matching, entry-origin', () => {
  test('reports an entry with a different command or predecessor', () => {
    const { run, log } = withThreeEntries();
    run.append('n1', 'n3', 1, [0, 0], [createEntry(1, 'x2')]);
    expect(run.brokenRules).toEqual(['log-matching']);
    const past = diverged().run;
    past.elect('n2', 3, ['n1', 'n4'], [3, 1]);
    past.append('n2', 'n3', 3, [1, 2], log.slice(1, 2));
    expect(past.brokenRules).toContain('log-matching');
    const saved = withThreeEntries();
    saved.run.save('n3', { log: createLog(log.slice(1)) });
    expect(saved.run.brokenRules).toContain('log-matching');
  });

  test("reports an entry created by a server that didn't lead its term", () => {
    const { run, log } = withThreeEntries();
    run.save('n3', { log: createLog([...log, createEntry(1, 'x4')]) });
    expect(run.brokenRules).toEqual(['entry-origin', 'log-holds-proposals']);
    const sent = withThreeEntries().run;
    sent.elect('n1', 3, ['n2'], [3, 1]).append('n1', 'n2', 3, [3, 1], [createEntry(2, 'x4')]);
    expect(sent.brokenRules).toContain('entry-origin');
  });

  test('allows a candidate to save an entry before it is seen to lead', () => {
    const run = new HandWrittenRaftRun().save('n1', { currentTerm: 1, votedFor: 'n1' });
    run.requestVote('n1', 'n2', 1);
    run.startProposal('n1', 'x1');
    run.save('n1', { log: createLog([createEntry(1, 'x1')]) });
    expect(run.brokenRules).toEqual([]);
  });
});
