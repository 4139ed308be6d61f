import { describe, expect, test } from 'vitest';
import type { Entry } from '../../../../../labs/lab3-raft/types.ts';
import {
  createEntry,
  createLog,
  createAppendRefusal,
  HandWrittenRaftRun,
  createAppendSuccess,
} from '../hand-written-run.ts';

const led = (): HandWrittenRaftRun => new HandWrittenRaftRun().elect('n1', 1, ['n2', 'n3']);

describe('names-own-entry', () => {
  test('reports a nonexistent previous entry, and a nonzero term at index 0', () => {
    const run = led().elect('n2', 2, ['n3']);
    run.append('n2', 'n3', 2, [4, 1]);
    expect(run.brokenRules).toEqual(['names-own-entry']);
    const zero = led();
    zero.append('n1', 'n2', 1, [0, 1]);
    expect(zero.brokenRules).toContain('names-own-entry');
  });

  test("allows a previously unseen entry from the leader's own term", () => {
    const run = led();
    run.append('n1', 'n2', 1, [4, 1]);
    expect(run.brokenRules).toEqual([]);
  });
});

describe('leader-completeness', () => {
  /** Commits x1 in term 1 by saving it on two of the three servers. */
  const committed = (): { run: HandWrittenRaftRun; log: readonly Entry[] } => {
    const run = led();
    const log = run.proposeAndSave('n1', 1, [], 'x1');
    return { run: run.replicate('n1', 'n2', 1, log), log };
  };

  test("detects a missing committed entry from a leader's disk or its requests", () => {
    const { run } = committed();
    run.elect('n3', 2, ['n2']);
    expect(run.brokenRules).toEqual(['up-to-date', 'leader-completeness']);
    run.violations.length = 0;
    run.startProposal('n3', 'y1');
    run.append('n3', 'n2', 2, [0, 0], [createEntry(2, 'y1')]);
    expect(run.brokenRules).toEqual(['leader-completeness']);
  });

  test('allows a deposed leader to conflict with an entry committed later', () => {
    const run = led();
    const tail = run.proposeAndSave('n1', 1, [], 'x1');
    run.elect('n2', 2, ['n3']);
    const log = run.proposeAndSave('n2', 2, [], 'y1');
    run.replicate('n2', 'n3', 2, log);
    run.append('n1', 'n3', 1, [0, 0], tail);
    expect(run.brokenRules).toEqual([]);
  });

  test('is not reported for a leader that has the committed entry', () => {
    const { run } = committed();
    expect(run.elect('n2', 2, ['n3'], [1, 1]).brokenRules).toEqual(['consistency-check']);
  });
});

describe('next-index-backs-off', () => {
  const asks = (count: number, apart: number): readonly string[] => {
    const run = led();
    const log = run.proposeAndSave('n1', 1, [], 'x1');
    const sent = [];
    for (let i = 0; i < count; i++) {
      const one = run.append('n1', 'n2', 1, [1, log[0]?.term ?? 0]);
      if (apart === 0) sent.push(one);
      else run.at(run.now + apart).exchange(one, createAppendRefusal(1));
    }
    run.at(run.now + 5);
    for (const one of sent) run.exchange(one, createAppendRefusal(1));
    return run.brokenRules;
  };

  test('reports seven refusals of the same prevLogIndex', () => {
    expect(asks(7, 10)).toEqual(['next-index-backs-off']);
  });

  test.each([
    [true, /^receives n2's acknowledgment/],
    [false, /^receives the first refusal/],
  ])("a deposed leader's proof focuses on an earlier reply (acknowledged: %s)", (acks, focus) => {
    const run = new HandWrittenRaftRun().elect('n1', 1, ['n3']);
    if (acks) run.exchange(run.append('n1', 'n2', 1, [0, 0]), createAppendSuccess(1));
    run.proposeAndSave('n1', 1, [], 'x1');
    for (let i = 1; i <= 7; i++) {
      const sent = run.append('n1', 'n2', 1, [1, 1]);
      if (i === 7) run.save('n1', { currentTerm: 2, votedFor: null });
      run.at(run.now + 10).exchange(sent, createAppendRefusal(1));
    }
    const { proof = [] } = run.violations.find(({ rule }) => rule === 'next-index-backs-off') ?? {};
    expect(proof.find(({ isFocus }) => isFocus)?.text).toMatch(focus);
  });

  test('allows six refusals, or more if the requests were in flight together', () => {
    expect(asks(6, 10)).toEqual([]);
    expect(asks(20, 0)).toEqual([]);
  });

  test.each([
    { isLost: true, broken: [] },
    { isLost: false, broken: ['next-index-backs-off'] },
  ])('a leader resends the refused entry each time: %j', ({ isLost, broken }) => {
    const run = led();
    const log = run.proposeAndSave('n1', 1, [], 'x1');
    for (let i = 0; i < 7; i++) {
      run.wait(50).exchange(run.append('n1', 'n2', 1, [1, 1]), createAppendRefusal(1));
      const retry = run.append('n1', 'n2', 1, [0, 0], log);
      if (!isLost) run.deliver(retry);
    }
    expect(run.brokenRules).toEqual(broken);
  });

  test('allows refused heartbeats while a snapshot is in flight', () => {
    const beats = (isAnswered: boolean, apart = 25, count = 40): readonly string[] => {
      const run = led().save('n1', {
        snapshot: { lastIncludedIndex: 1, lastIncludedTerm: 1, data: {} },
      });
      const given = run.install('n1', 'n2', 1, [1, 1], {});
      if (isAnswered) run.exchange(given, { term: 1 });
      for (let i = 0; i < count; i++)
        run.at(run.now + apart).exchange(run.append('n1', 'n2', 1, [1, 1]), createAppendRefusal(1));
      return run.brokenRules;
    };
    expect(beats(false)).not.toContain('next-index-backs-off');
    expect(beats(true, 25, 9)).toContain('next-index-backs-off');
    // Heartbeats that confirm reads can be this frequent.
    expect(beats(true, 5, 20)).not.toContain('next-index-backs-off');
    // These are immediate retries, too frequent to be heartbeats.
    expect(beats(false, 2, 150)).toContain('next-index-backs-off');
  });
});

describe('propose-index', () => {
  test('reports returning a position that holds a different command', () => {
    const run = led();
    run.proposeAndSave('n1', 1, [], 'x1');
    expect(run.propose('n1', 'x2', { index: 1, term: 1 }).brokenRules).toEqual(['propose-index']);
  });

  test('reports returning the same position twice, even for the same command', () => {
    const run = led();
    run.proposeAndSave('n1', 1, [], 'x1');
    expect(run.propose('n1', 'x1', { index: 1, term: 1 }).brokenRules).toEqual(['propose-index']);
  });

  test('reports returning an index that was committed in an earlier term', () => {
    const run = led();
    const log = run.proposeAndSave('n1', 1, [], 'x1');
    run.replicate('n1', 'n2', 1, log).elect('n2', 2, ['n1'], [1, 1]);
    expect(run.propose('n2', 'y1', { index: 1, term: 2 }).brokenRules).toEqual(['propose-index']);
  });

  test('allows a deposed leader to return an index committed in a later term', () => {
    const run = led().elect('n2', 2, ['n3']);
    const log = run.proposeAndSave('n2', 2, [], 'y1');
    run.replicate('n2', 'n3', 2, log);
    expect(run.propose('n1', 'x1', { index: 1, term: 1 }).brokenRules).toEqual([]);
  });

  test('allows propose to return before the entry is saved', () => {
    const run = led().propose('n1', 'x1', { index: 1, term: 1 });
    run.save('n1', { log: createLog([createEntry(1, 'x1')]) });
    expect(run.brokenRules).toEqual([]);
  });
});

describe('log-holds-proposals', () => {
  test('reports an entry without a proposal, and two entries for one proposal', () => {
    const run = led().save('n1', { log: createLog([createEntry(1, 'no-op')]) });
    expect(run.brokenRules).toEqual(['log-holds-proposals']);
    const twice = led();
    const log = twice.proposeAndSave('n1', 1, [], 'x1');
    twice.append('n1', 'n2', 1, [1, 1], [createEntry(1, 'x1')]);
    expect([log.length, twice.brokenRules]).toEqual([1, ['log-holds-proposals']]);
  });

  test('a leader may append one no-op, and must apply it', () => {
    const noOp = createEntry(1, null);
    const run = led().save('n1', { log: createLog([noOp]) });
    run.replicate('n1', 'n2', 1, run.proposeAndSave('n1', 1, [noOp], null));
    expect(run.brokenRules).toEqual([]);
    expect(run.apply('n1', 2, null).violations[0]?.text).toContain('even if it is a no-op');
    const twice = led().save('n1', { log: createLog([noOp, noOp]) });
    expect(twice.brokenRules).toEqual(['log-holds-proposals']);
  });

  test('allows two entries for two equal proposals, and any entry from a puppet', () => {
    const run = led();
    run.proposeAndSave('n1', 1, run.proposeAndSave('n1', 1, [], 'x1'), 'x1');
    expect(run.brokenRules).toEqual([]);
    const puppet = new HandWrittenRaftRun({}, ['n1', 'n2', 'n3']);
    const came = puppet.deliver(
      puppet.append('p1', 'n2', 1, [0, 0], [createEntry(1, 'z1')], 0, true),
    );
    puppet
      .save('n2', { currentTerm: 1, log: createLog([createEntry(1, 'z1')]) })
      .reply(came, createAppendSuccess(1));
    expect(puppet.brokenRules).toEqual([]);
  });
});
