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
function three(): { run: HandWrittenRaftRun; log: readonly Entry[] } {
  const run = new HandWrittenRaftRun({}, FIVE).elect('n1', 1, ['n2', 'n3']);
  let log: readonly Entry[] = [];
  for (const command of ['x1', 'x2', 'x3']) log = run.proposeAndSave('n1', 1, log, command);
  run.replicate('n1', 'n2', 1, log);
  return { run, log };
}

/** Extends the run above: n3 wins term 2 and appends y1, which it hasn't replicated. */
function divided(): { run: HandWrittenRaftRun; log: readonly Entry[]; other: readonly Entry[] } {
  const { run, log } = three();
  run.elect('n3', 2, ['n4', 'n5']);
  const other = run.proposeAndSave('n3', 2, [], 'y1');
  return { run, log, other };
}

describe('consistency-check', () => {
  test('entries that are accepted behind a gap are told', () => {
    const { run, log } = three();
    const came = run.deliver(run.append('n1', 'n3', 1, [2, 1], log.slice(2)));
    run.reply(came, createAppendSuccess(1));
    expect(run.brokenRules).toEqual(['consistency-check']);
    expect(run.violations[0]?.text).toBe(
      'n3 accepts AppendEntries with prevLogIndex 2/t1, but it has no entry there: ' +
        'its disk has an empty log.',
    );
  });

  test('a heartbeat is checked too', () => {
    const { run } = three();
    run.exchange(run.append('n1', 'n3', 1, [3, 1]), createAppendSuccess(1));
    expect(run.brokenRules).toEqual(['consistency-check']);
  });

  test('entries that are saved at another place than they came for are told', () => {
    const { run, log } = three();
    run.deliver(run.append('n1', 'n3', 1, [2, 1], log.slice(2)));
    run.save('n3', { log: createLog(log.slice(2)) });
    expect(run.brokenRules).toContain('consistency-check');
  });

  test('what stands behind the snapshot matches, and so does a log that was cut since', () => {
    const { run, log } = three();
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
  test('an acknowledgement that leaves before the entries are saved is told', () => {
    const { run, log } = three();
    run.exchange(run.append('n1', 'n3', 1, [0, 0], log), createAppendSuccess(1));
    expect(run.brokenRules).toEqual(['ack-durable']);
    expect(run.violations[0]?.text).toContain(`didn't include "log"`);
  });

  test('a part of them is not enough, and neither is a prefix in memory', () => {
    const { run, log } = three();
    const came = run.deliver(run.append('n1', 'n3', 1, [0, 0], log));
    run.save('n3', { log: createLog(log.slice(0, 2)) }).reply(came, createAppendSuccess(1));
    expect(run.brokenRules).toEqual(['ack-durable']);
    expect(run.violations[0]?.text).not.toContain("didn't include");
    const pipelined = three();
    pipelined.run.deliver(pipelined.run.append('n1', 'n3', 1, [0, 0], log));
    pipelined.run.exchange(pipelined.run.append('n1', 'n3', 1, [3, 1]), createAppendSuccess(1));
    expect(pipelined.run.brokenRules).toEqual(['ack-durable']);
  });

  test('a batch may hold what a later leader has put in their place', () => {
    const { run, log, other } = divided();
    const late = run.deliver(run.append('n1', 'n2', 1, [0, 0], log));
    const came = run.deliver(run.append('n3', 'n2', 2, [0, 0], other));
    run.save('n2', { currentTerm: 2, votedFor: null, log: createLog(other) });
    run.reply(late, createAppendSuccess(2));
    run.reply(came, createAppendSuccess(2));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('accepts-matching-entries', () => {
  test('a refusal of what matches is told', () => {
    const { run } = three();
    run.exchange(run.append('n1', 'n2', 1, [2, 1]), createAppendRefusal(1));
    expect(run.brokenRules).toEqual(['accepts-matching-entries']);
    const { run: first } = three();
    first.exchange(first.append('n1', 'n2', 1, [0, 0]), createAppendRefusal(1));
    expect(first.violations[0]?.text).toMatch(/although every log matches at index 0\.$/);
  });

  test('a new life that refuses the end of its own log has forgotten it', () => {
    const { run } = three();
    run.restart('n2').exchange(run.append('n1', 'n2', 1, [3, 1]), createAppendRefusal(1));
    expect(run.brokenRules).toEqual(['restores-from-disk', 'accepts-matching-entries']);
  });

  test('a gap, another entry, and what a request may have cut are refused rightly', () => {
    const { run, log, other } = divided();
    run.exchange(run.append('n3', 'n2', 2, [1, 2]), createAppendRefusal(2));
    run.deliver(run.append('n3', 'n2', 2, [0, 0], other));
    run.reply(run.deliver(run.append('n1', 'n2', 1, [3, 1], [])), createAppendRefusal(2));
    run.exchange(run.append('n1', 'n3', 1, [3, 1], log.slice(3)), createAppendRefusal(2));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('a refusal that was late', () => {
  test('what matches by the time of the answer, and did not when it came, may be refused', () => {
    const { run, log } = three();
    const beat = run.deliver(run.append('n1', 'n3', 1, [3, 1]));
    const came = run.deliver(run.append('n1', 'n3', 1, [0, 0], log));
    run.save('n3', { log: createLog(log) }).reply(came, createAppendSuccess(1));
    run.reply(beat, createAppendRefusal(1));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('truncate-on-conflict, leader-append-only', () => {
  test('a late, short request that cuts what follows is told', () => {
    const { run, log } = three();
    run.deliver(run.append('n1', 'n2', 1, [0, 0], log.slice(0, 1)));
    run.save('n2', { log: createLog(log.slice(0, 1)) });
    expect(run.brokenRules).toEqual(['truncate-on-conflict']);
    expect(run.violations[0]?.text).toContain('removes entry 2');
  });

  test('so is a heartbeat that cuts, and nothing at all', () => {
    const { run, log } = three();
    run.deliver(run.append('n1', 'n2', 1, [1, 1]));
    run.save('n2', { log: createLog(log.slice(0, 1)) });
    expect(run.brokenRules).toEqual(['truncate-on-conflict']);
    const idle = three().run.save('n2', { log: createLog([]) });
    expect(idle.brokenRules).toEqual(['truncate-on-conflict']);
  });

  test('a request of an older term cuts nothing', () => {
    const { run, log, other } = divided();
    const came = run.deliver(run.append('n3', 'n2', 2, [0, 0], other));
    run
      .save('n2', { currentTerm: 2, votedFor: null, log: createLog(other) })
      .reply(came, createAppendSuccess(2));
    run.deliver(run.append('n1', 'n2', 1, [0, 0], log));
    run.save('n2', { log: createLog(log) });
    expect(run.brokenRules).toEqual(['refuses-old-terms', 'truncate-on-conflict']);
  });

  test('a leader that loses entries is told as such', () => {
    const { run, log } = three();
    run.save('n1', { log: createLog(log.slice(0, 2)) });
    expect(run.brokenRules).toEqual(['leader-append-only', 'truncate-on-conflict']);
  });

  test('a new life that begins a new log has forgotten the old one', () => {
    const { run, log } = three();
    run.restart('n2').deliver(run.append('n1', 'n2', 1, [0, 0], log.slice(0, 1)));
    run.save('n2', { log: createLog([]) });
    expect(run.brokenRules).toContain('restores-from-disk');
  });

  test('a conflict cuts, in an entry or at prevLogIndex', () => {
    const { run, other } = divided();
    run.deliver(run.append('n3', 'n2', 2, [0, 0], other));
    run.save('n2', { currentTerm: 2, votedFor: null, log: createLog(other) });
    expect(run.brokenRules).toEqual([]);
    const prev = divided();
    prev.run.exchange(prev.run.append('n3', 'n2', 2, [1, 2]), createAppendRefusal(2));
    prev.run.save('n2', { log: createLog([]) });
    expect(prev.run.brokenRules).toEqual([]);
  });

  test('a leader that shows another log in one term is told', () => {
    const { run } = three();
    run.append('n1', 'n3', 1, [0, 0], [createEntry(1, 'x1')]);
    run.append('n1', 'n3', 1, [1, 0]);
    expect(run.brokenRules).toContain('leader-append-only');
  });
});

describe('log-matching, entry-origin', () => {
  test('an entry with another command, or another past, is told', () => {
    const { run, log } = three();
    run.append('n1', 'n3', 1, [0, 0], [createEntry(1, 'x2')]);
    expect(run.brokenRules).toEqual(['log-matching']);
    const past = divided().run;
    past.elect('n2', 3, ['n1', 'n4'], [3, 1]);
    past.append('n2', 'n3', 3, [1, 2], log.slice(1, 2));
    expect(past.brokenRules).toContain('log-matching');
    const saved = three();
    saved.run.save('n3', { log: createLog(log.slice(1)) });
    expect(saved.run.brokenRules).toContain('log-matching');
  });

  test('an entry of a term that its server did not lead is told', () => {
    const { run, log } = three();
    run.save('n3', { log: createLog([...log, createEntry(1, 'x4')]) });
    expect(run.brokenRules).toEqual(['entry-origin', 'log-holds-proposals']);
    const sent = three().run;
    sent.elect('n1', 3, ['n2'], [3, 1]).append('n1', 'n2', 3, [3, 1], [createEntry(2, 'x4')]);
    expect(sent.brokenRules).toContain('entry-origin');
  });

  test('a candidate that has voted for itself may have its first entry on the disk already', () => {
    const run = new HandWrittenRaftRun().save('n1', { currentTerm: 1, votedFor: 'n1' });
    run.requestVote('n1', 'n2', 1);
    run.startProposal('n1', 'x1');
    run.save('n1', { log: createLog([createEntry(1, 'x1')]) });
    expect(run.brokenRules).toEqual([]);
  });
});
