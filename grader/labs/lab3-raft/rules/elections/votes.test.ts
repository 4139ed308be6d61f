import { describe, expect, test } from 'vitest';
import type { Violation } from '../../../../kit/monitor.ts';
import {
  createEntry,
  createGrant,
  createLog,
  createVoteRefusal,
  HandWrittenRaftRun,
  createAppendSuccess,
} from '../hand-written-run.ts';

/** Returns a run in which n2 has saved and sent a vote for n1 in term 1. */
const voted = (): HandWrittenRaftRun => {
  const run = new HandWrittenRaftRun();
  const came = run.deliver(run.requestVote('n1', 'n2', 1));
  run.save('n2', { currentTerm: 1, votedFor: 'n1' }).reply(came, createGrant(1));
  return run;
};

describe('one-vote', () => {
  test('reports a vote for a second candidate, and cites both votes', () => {
    const run = voted().at(20);
    const second = run.deliver(run.requestVote('n3', 'n2', 1));
    run.reply(second, createGrant(1));
    expect(run.brokenRules).toContain('one-vote');
    const { text, proof } = run.violations.find(({ rule }) => rule === 'one-vote') as Violation;
    expect(text).toBe('n2 votes for n3 in term 1, but has already voted for n1 in that term.');
    expect(proof.map(({ at, node, text: said }) => `${at} ${node} ${said}`)).toEqual([
      '1 n2 votes for n1 in term 1',
      '20 n2 votes for n3 in term 1',
    ]);
  });

  test('treats requesting votes as a self-vote', () => {
    const run = voted();
    run.requestVote('n2', 'n3', 1);
    expect(run.brokenRules).toEqual(['one-vote']);
  });

  test('reports saving a different vote in the same term', () => {
    expect(voted().save('n2', { votedFor: 'n3' }).brokenRules).toEqual(['one-vote']);
  });

  test('allows repeating a vote, and voting for another candidate in the next term', () => {
    const run = voted();
    run.reply(run.deliver(run.requestVote('n1', 'n2', 1)), createGrant(1));
    const next = run.deliver(run.requestVote('n3', 'n2', 2));
    run.save('n2', { currentTerm: 2, votedFor: 'n3' }).reply(next, createGrant(2));
    expect(run.brokenRules).toEqual([]);
  });

  test('ignores a self-vote that was lost in a crash before it was saved', () => {
    const run = new HandWrittenRaftRun();
    run.requestVote('n2', 'n3', 1);
    run.restart('n2');
    const came = run.deliver(run.requestVote('n1', 'n2', 1));
    run.save('n2', { currentTerm: 1, votedFor: 'n1' }).reply(came, createGrant(1));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('keeps-vote, term-never-falls', () => {
  test('reports erasing a saved vote within its term', () => {
    expect(voted().save('n2', { votedFor: null }).brokenRules).toEqual(['keeps-vote']);
  });

  test('also reports restores-from-disk if the vote is erased after a restart', () => {
    const run = voted().restart('n2').save('n2', { votedFor: null });
    expect(run.brokenRules).toEqual(['restores-from-disk', 'keeps-vote']);
  });

  test('reports a decrease in the saved term', () => {
    const run = voted()
      .save('n2', { currentTerm: 3, votedFor: null })
      .save('n2', { currentTerm: 2 });
    expect(run.brokenRules).toEqual(['term-never-falls']);
  });

  test('allows saving the new term first and the vote separately', () => {
    const run = voted().save('n2', { currentTerm: 2 }).save('n2', { votedFor: 'n3' });
    expect(run.brokenRules).toEqual([]);
  });
});

describe('vote-durable, term-durable', () => {
  test('reports a vote sent before the term or the vote is saved', () => {
    const run = new HandWrittenRaftRun();
    run.reply(run.deliver(run.requestVote('n1', 'n2', 1)), createGrant(1));
    expect(run.brokenRules).toEqual(['term-durable']);
    const second = new HandWrittenRaftRun().save('n2', { currentTerm: 1 });
    second.reply(second.deliver(second.requestVote('n1', 'n2', 1)), createGrant(1));
    expect(second.brokenRules).toEqual(['vote-durable']);
  });

  test('requires a candidate to save its own vote before counting it', () => {
    const run = new HandWrittenRaftRun();
    const came = run.deliver(run.requestVote('n1', 'n2', 1));
    run.save('n2', { currentTerm: 1, votedFor: 'n1' }).deliver(run.reply(came, createGrant(1)));
    run.append('n1', 'n2', 1, [0, 0]);
    expect(run.brokenRules).toEqual(['term-durable']);
  });

  test('requires a saved term for accepting entries, but not for heartbeats', () => {
    const run = new HandWrittenRaftRun().elect('n1', 1, ['n2']);
    const log = run.proposeAndSave('n1', 1, [], 'x1');
    run.exchange(run.append('n1', 'n3', 1, [0, 0]), createAppendSuccess(1));
    expect(run.brokenRules).toEqual([]);
    const came = run.deliver(run.append('n1', 'n3', 1, [0, 0], log));
    run.save('n3', { log: createLog(log) }).reply(came, createAppendSuccess(1));
    expect(run.brokenRules).toEqual(['term-durable']);
  });

  test('allows a vote if a newer term is on disk, and a refusal without a save', () => {
    const run = new HandWrittenRaftRun();
    const first = run.deliver(run.requestVote('n1', 'n2', 1));
    const second = run.deliver(run.requestVote('n3', 'n2', 2));
    run.save('n2', { currentTerm: 2, votedFor: 'n3' });
    run.reply(first, createGrant(1));
    run.reply(second, createGrant(2));
    run.reply(run.deliver(run.requestVote('n1', 'n3', 2)), createVoteRefusal(2));
    expect(run.brokenRules.filter((rule) => rule.endsWith('-durable'))).toEqual([]);
  });
});

/** n2 leads term 2 and has one entry each from terms 1 and 2. The others have only the first. */
function withLog(): HandWrittenRaftRun {
  const run = new HandWrittenRaftRun().elect('n2', 1, ['n1', 'n3']);
  const log = run.proposeAndSave('n2', 1, [], 'x1');
  run.replicate('n2', 'n1', 1, log).replicate('n2', 'n3', 1, log);
  run.elect('n2', 2, ['n1', 'n3'], [1, 1]).proposeAndSave('n2', 2, log, 'x2');
  return run;
}

describe('up-to-date, grants-vote', () => {
  const asked = (end: readonly [number, number], voteGranted: boolean): readonly string[] => {
    const run = withLog();
    const came = run.deliver(run.requestVote('n1', 'n2', 3, end));
    run.save('n2', { currentTerm: 3, ...(voteGranted && { votedFor: 'n1' }) });
    run.reply(came, { term: 3, voteGranted });
    return run
      .at(run.now + 10)
      .brokenRules.filter((rule) => rule !== 'candidate-log' && rule !== 'keeps-vote');
  };

  test.each([[[0, 0]], [[1, 1]], [[5, 1]], [[1, 2]]] as const)(
    'reports a vote for a candidate whose log ends at %j',
    (end) => {
      expect(asked(end, true)).toEqual(['up-to-date']);
      expect(asked(end, false)).toEqual([]);
    },
  );

  test.each([[[2, 2]], [[3, 2]], [[1, 3]]] as const)(
    'a candidate whose log ends at %j must get the vote',
    (end) => {
      expect(asked(end, true)).toEqual([]);
      expect(asked(end, false)).toEqual(['grants-vote']);
    },
  );

  test('allows a refusal while another RequestVote is pending', () => {
    const run = new HandWrittenRaftRun();
    const first = run.deliver(run.requestVote('n1', 'n2', 1));
    run.reply(run.deliver(run.requestVote('n3', 'n2', 1)), createVoteRefusal(1));
    run.save('n2', { currentTerm: 1, votedFor: 'n1' }).reply(first, createGrant(1));
    expect(run.brokenRules).toEqual([]);
  });

  test('allows a candidate to refuse a rival', () => {
    const run = new HandWrittenRaftRun();
    run.requestVote('n2', 'n1', 1);
    run.reply(run.deliver(run.requestVote('n3', 'n2', 1)), createVoteRefusal(1));
    expect(run.brokenRules).toEqual([]);
  });

  test('a saved self-vote justifies a refusal, unless it is from an older term', () => {
    const run = new HandWrittenRaftRun().save('n2', { currentTerm: 1, votedFor: 'n2' });
    run.reply(run.deliver(run.requestVote('n3', 'n2', 1)), createVoteRefusal(1));
    expect(run.brokenRules).toEqual([]);
    const came = run.deliver(run.requestVote('n3', 'n2', 2));
    run.save('n2', { currentTerm: 2 }).reply(came, createVoteRefusal(2));
    expect(run.at(run.now + 10).brokenRules).toEqual(['grants-vote']);
  });

  test('allows a refusal just before the server starts its own election in that term', () => {
    const refuses = (): HandWrittenRaftRun => {
      const run = new HandWrittenRaftRun();
      run.reply(run.deliver(run.requestVote('n3', 'n2', 1)), createVoteRefusal(1));
      return run;
    };
    const run = refuses().at(2);
    run.requestVote('n2', 'n1', 1);
    expect(run.at(20).brokenRules).toEqual([]);
    const overtaken = refuses().at(2);
    overtaken.append('n3', 'n2', 1, [0, 0]);
    expect(overtaken.at(20).brokenRules).not.toContain('grants-vote');
    expect(refuses().at(20).brokenRules).toEqual(['grants-vote']);
  });

  test('reports a refusal by a server that fails to adopt the newer term', () => {
    const run = new HandWrittenRaftRun();
    run.reply(run.deliver(run.requestVote('n3', 'n2', 4)), createVoteRefusal(0));
    expect(run.brokenRules).toContain('grants-vote');
  });

  test('requires granting the vote again when the same candidate retries', () => {
    const asksAgain = (reply: ReturnType<typeof createGrant>): readonly string[] => {
      const run = new HandWrittenRaftRun();
      const first = run.deliver(run.requestVote('n1', 'n2', 1));
      run.save('n2', { currentTerm: 1, votedFor: 'n1' }).reply(first, createGrant(1));
      run.reply(run.deliver(run.requestVote('n3', 'n2', 1)), createVoteRefusal(1));
      run.reply(run.deliver(run.requestVote('n1', 'n2', 1)), reply);
      return run.brokenRules;
    };
    expect(asksAgain(createGrant(1))).toEqual([]);
    expect(asksAgain(createVoteRefusal(1))).toEqual(['grants-vote']);
  });
});

describe('candidate-log', () => {
  const claims = (end: readonly [number, number]): readonly string[] => {
    const run = withLog();
    run.save('n2', { currentTerm: 3, votedFor: 'n2' }).requestVote('n2', 'n1', 3, end);
    return run.brokenRules;
  };

  test('reports a claimed last entry that is too early, too late or nonexistent', () => {
    expect(claims([1, 1])).toEqual(['candidate-log']);
    expect(claims([3, 2])).toEqual(['candidate-log']);
    expect(claims([2, 1])).toEqual(['candidate-log']);
  });

  test('allows the actual last entry, even after truncation by a pending request', () => {
    expect(claims([2, 2])).toEqual([]);
    const run = withLog().elect('n1', 3, ['n3'], [1, 1]);
    const log = run.proposeAndSave('n1', 3, [createEntry(1, 'x1')], 'y2');
    run.deliver(run.append('n1', 'n2', 3, [1, 1], log.slice(1)));
    run.requestVote('n2', 'n3', 4, [1, 1]);
    expect(run.brokenRules).toEqual([]);
  });

  test('reports restores-from-disk if a restarted server claims an empty log', () => {
    const run = withLog().restart('n2').save('n2', { currentTerm: 3, votedFor: 'n2' });
    run.requestVote('n2', 'n1', 3, [0, 0]);
    expect(run.brokenRules).toEqual(['restores-from-disk', 'candidate-log']);
  });
});

describe('new-term', () => {
  test('reports resuming an election after a restart', () => {
    const run = new HandWrittenRaftRun()
      .save('n1', { currentTerm: 1, votedFor: 'n1' })
      .restart('n1');
    run.requestVote('n1', 'n2', 1);
    expect(run.brokenRules).toEqual(['new-term']);
  });

  test('reports leading the same term again after a restart', () => {
    const run = new HandWrittenRaftRun().elect('n1', 1, ['n2']).restart('n1');
    run.append('n1', 'n2', 1, [0, 0]);
    expect(run.brokenRules).toContain('new-term');
  });

  test('allows retries, and an election in a saved term without an earlier vote', () => {
    const run = new HandWrittenRaftRun().save('n1', { currentTerm: 1, votedFor: 'n1' });
    run.requestVote('n1', 'n2', 1);
    run.requestVote('n1', 'n2', 1);
    run.save('n3', { currentTerm: 2 }).restart('n3').save('n3', { votedFor: 'n3' });
    run.requestVote('n3', 'n2', 2);
    expect(run.brokenRules).toEqual([]);
  });
});
