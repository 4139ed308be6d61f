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

/** n1 leads five servers in term 1. It has x1 and x2, and only n2 has acknowledged them. */
function onTwo(): { run: HandWrittenRaftRun; log: readonly Entry[] } {
  const run = new HandWrittenRaftRun({}, FIVE).elect('n1', 1, ['n2', 'n3', 'n4', 'n5']);
  const log = run.proposeAndSave('n1', 1, run.proposeAndSave('n1', 1, [], 'x1'), 'x2');
  return { run: run.replicate('n1', 'n2', 1, log), log };
}

describe('commit-majority', () => {
  test('reports committing or applying an entry that only two of five servers have', () => {
    const { run } = onTwo();
    run.append('n1', 'n3', 1, [2, 1], [], 2);
    expect(run.brokenRules).toEqual(['commit-majority']);
    expect(run.violations[0]?.text).toContain('Acknowledgments of this entry in this term: n2.');
    expect(onTwo().run.apply('n1', 1, 'x1').brokenRules).toEqual(['commit-majority']);
  });

  test("doesn't count an acknowledgment from an older term", () => {
    const { run, log } = onTwo();
    const came = run.deliver(run.append('n1', 'n3', 1, [0, 0], log));
    const late = run.save('n3', { log: createLog(log) }).reply(came, createAppendSuccess(1));
    run.elect('n1', 2, ['n4', 'n5'], [2, 1]);
    const longer = run.proposeAndSave('n1', 2, log, 'x3');
    run.replicate('n1', 'n2', 2, longer, 2).deliver(late);
    run.violations.length = 0;
    run.append('n1', 'n2', 2, [3, 2], [], 3);
    expect(run.brokenRules).toEqual(['commit-majority']);
  });

  test("allows any majority, even one that doesn't include the leader", () => {
    const { run, log } = onTwo();
    run.replicate('n1', 'n3', 1, log).append('n1', 'n4', 1, [2, 1], [], 2);
    expect(run.apply('n1', 1, 'x1').brokenRules).toEqual([]);
    const lazy = new HandWrittenRaftRun()
      .elect('n1', 1, ['n2', 'n3'])
      .propose('n1', 'x1', { index: 1, term: 1 });
    const one = [createEntry(1, 'x1')];
    lazy.replicate('n1', 'n2', 1, one).replicate('n1', 'n3', 1, one).apply('n1', 1, 'x1');
    expect(lazy.brokenRules).toEqual([]);
  });
});

describe('commit-own-term, commit-self-durable', () => {
  /** n1 leads term 2 and has replicated x1, of term 1, to a majority. */
  const oldEntry = (): { run: HandWrittenRaftRun; log: readonly Entry[] } => {
    const run = new HandWrittenRaftRun().elect('n1', 1, ['n2', 'n3']);
    const log = run.proposeAndSave('n1', 1, [], 'x1');
    run.elect('n1', 2, ['n2', 'n3'], [1, 1]);
    run.violations.length = 0;
    return { run: run.replicate('n1', 'n2', 2, log), log };
  };

  test("reports committing an older term's entry by counting replicas", () => {
    const { run } = oldEntry();
    run.append('n1', 'n2', 2, [1, 1], [], 1);
    expect(run.brokenRules).toEqual(['commit-own-term']);
  });

  test("allows committing an older entry along with one from the leader's term", () => {
    const { run, log } = oldEntry();
    const longer = run.proposeAndSave('n1', 2, log, 'x2');
    run.replicate('n1', 'n2', 2, longer, 1).append('n1', 'n2', 2, [2, 2], [], 2);
    expect(run.apply('n1', 1, 'x1').brokenRules).toEqual([]);
  });

  test('reports a leader that counts its own unsaved copy', () => {
    const run = new HandWrittenRaftRun()
      .elect('n1', 1, ['n2', 'n3'])
      .propose('n1', 'x1', { index: 1, term: 1 });
    run.replicate('n1', 'n2', 1, [createEntry(1, 'x1')]).apply('n1', 1, 'x1');
    expect(run.brokenRules).toEqual(['commit-self-durable']);
  });
});

describe('commit-min, apply-committed', () => {
  /** n1 has committed x1 to x3, and n3 has the first `sent` of them. */
  const follower = (sent: number): { run: HandWrittenRaftRun; log: readonly Entry[] } => {
    const run = new HandWrittenRaftRun().elect('n1', 1, ['n2', 'n3']);
    let log: readonly Entry[] = [];
    for (const command of ['x1', 'x2', 'x3']) log = run.proposeAndSave('n1', 1, log, command);
    run.replicate('n1', 'n2', 1, log);
    return { run: run.replicate('n1', 'n3', 1, log.slice(0, sent)), log };
  };

  test('reports applying an entry beyond leaderCommit', () => {
    const { run } = follower(2);
    run.exchange(run.append('n1', 'n3', 1, [2, 1], [], 1), createAppendSuccess(1));
    expect(run.apply('n3', 1, 'x1').brokenRules).toEqual([]);
    expect(run.apply('n3', 2, 'x2').brokenRules).toEqual(['apply-committed']);
  });

  test("reports applying an unmatched entry because of a refused request's leaderCommit", () => {
    const run = new HandWrittenRaftRun().elect('n1', 1, ['n2', 'n3']);
    const tail = run.proposeAndSave('n1', 1, [], 'x1');
    run.elect('n2', 2, ['n3']);
    let log: readonly Entry[] = [];
    for (const command of ['y1', 'y2']) log = run.proposeAndSave('n2', 2, log, command);
    run.replicate('n2', 'n3', 2, log);
    run.exchange(run.append('n2', 'n1', 2, [1, 2], log.slice(1), 2), createAppendRefusal(2));
    run.apply('n1', 1, 'x1');
    expect(tail.length).toBe(1);
    expect(run.brokenRules).toEqual(['commit-min', 'state-machine-safety']);
  });

  test('allows applying entries matched by an earlier or a pending request', () => {
    const { run, log } = follower(1);
    run.exchange(run.append('n1', 'n3', 1, [0, 0], [], 2), createAppendSuccess(1));
    expect(run.apply('n3', 1, 'x1').brokenRules).toEqual([]);
    run.deliver(run.append('n1', 'n3', 1, [1, 1], log.slice(1), 3));
    expect(run.apply('n3', 2, 'x2').apply('n3', 3, 'x3').brokenRules).toEqual([]);
  });
});

describe('apply-order, restore-forward, state-machine-safety', () => {
  const applied = (): HandWrittenRaftRun => {
    const { run, log } = onTwo();
    return run.replicate('n1', 'n3', 1, log).apply('n1', 1, 'x1');
  };

  test('reports a repeated or skipped index', () => {
    expect(applied().apply('n1', 1, 'x1').brokenRules).toEqual(['apply-order']);
    const { run, log } = onTwo();
    expect(run.replicate('n1', 'n3', 1, log).apply('n1', 2, 'x2').brokenRules).toEqual([
      'apply-order',
    ]);
  });

  test('reports applying a command other than the committed one', () => {
    expect(applied().apply('n1', 2, 'other').brokenRules).toEqual(['state-machine-safety']);
  });

  test('allows applying in order, and starting over after a restart', () => {
    const run = applied().apply('n1', 2, 'x2').restart('n1');
    const beat = run.deliver(run.append('n2', 'n1', 1, [2, 1], [], 2, true));
    run.reply(beat, createAppendSuccess(1));
    expect(run.apply('n1', 1, 'x1').apply('n1', 2, 'x2').brokenRules).toEqual([]);
  });

  test('reports restoring an earlier state, but not a later one', () => {
    const data = { applied: 1, history: 0, ballast: '' };
    const back = applied().apply('n1', 2, 'x2');
    back.restore('n1', [1, 1], data);
    expect(back.brokenRules).toContain('restore-forward');
    const forth = applied();
    const came = forth.deliver(forth.install('n1', 'n4', 1, [1, 1], data, true));
    forth.violations.length = 0;
    forth.save('n4', {
      log: createLog([], [1, 1]),
      snapshot: { lastIncludedIndex: 1, lastIncludedTerm: 1, data },
    });
    forth.restore('n4', [1, 1], data).reply(came, { term: 1 });
    expect(forth.brokenRules.filter((rule) => rule !== 'snapshot-content')).toEqual([]);
  });
});

describe('tells-commit-index', () => {
  /**
   * n1 applies two entries, is reelected, and sends `leaderCommit` to a follower that has
   * acknowledged both entries or neither.
   */
  const leads = (acknowledged: number, leaderCommit: number): readonly string[] => {
    const run = new HandWrittenRaftRun().elect('n1', 1, ['n2', 'n3']);
    const log = run.proposeAndSave('n1', 1, run.proposeAndSave('n1', 1, [], 'x1'), 'x2');
    run.replicate('n1', 'n2', 1, log).apply('n1', 1, 'x1').apply('n1', 2, 'x2');
    run.at(500).elect('n1', 2, ['n2'], [2, 1]);
    if (acknowledged === 0) run.append('n1', 'n3', 2, [2, 1], [], leaderCommit);
    else run.append('n1', 'n2', 2, [2, 1], [], leaderCommit);
    return run.brokenRules;
  };

  test('reports a leaderCommit below what the leader had already applied', () => {
    expect(leads(2, 0)).toEqual(['tells-commit-index']);
    expect(leads(2, 2)).toEqual([]);
  });

  test('allows a low leaderCommit until the follower has replied', () => {
    expect(leads(0, 0)).toEqual([]);
  });
});

test.each([
  ['has applied nothing', ['follows-commit']],
  ['applies it late', []],
  ['crashes', []],
])('follows-commit: a follower that learns of a commit and %s', (what, broken) => {
  const run = new HandWrittenRaftRun().elect('n1', 1, ['n2', 'n3']);
  run.replicate('n1', 'n2', 1, run.proposeAndSave('n1', 1, [], 'x1'));
  run.deliver(
    run.reply(run.deliver(run.append('n1', 'n2', 1, [1, 1], [], 1)), createAppendSuccess(1)),
  );
  run.at(1400);
  if (what === 'applies it late') run.apply('n2', 1, 'x1');
  if (what === 'crashes') run.crash('n2');
  expect(run.at(3500).brokenRules).toEqual(broken);
});

test.each([
  { rule: 'commit-majority', prevLogTerm: 1, leaderCommit: 2 },
  { rule: 'names-own-entry', prevLogTerm: 0, leaderCommit: 0 },
])('$rule cites no acknowledgment from before a restart', ({ rule, prevLogTerm, leaderCommit }) => {
  for (const hasRestarted of [false, true]) {
    const { run } = onTwo();
    if (hasRestarted) run.restart('n1');
    run.save('n1', { currentTerm: 2, votedFor: 'n1' });
    for (const voter of ['n2', 'n3']) {
      const arrival = run.deliver(run.requestVote('n1', voter, 2, [2, 1]));
      run.save(voter, { currentTerm: 2, votedFor: 'n1' });
      run.deliver(run.reply(arrival, { term: 2, voteGranted: true }));
    }
    run.propose('n1', 'x3', { index: 3, term: 2 });
    run.append('n1', 'n2', 2, [2, prevLogTerm], [], leaderCommit);
    const rows = run.violations.find((violation) => violation.rule === rule)?.proof;
    expect(rows?.some(({ text }) => text.includes('acknowledgment'))).toBe(!hasRestarted);
  }
});
