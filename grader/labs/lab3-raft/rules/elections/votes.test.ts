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
  test('a second candidate of the term is told, with both votes', () => {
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

  test('who asks for votes has voted for itself', () => {
    const run = voted();
    run.requestVote('n2', 'n3', 1);
    expect(run.brokenRules).toEqual(['one-vote']);
  });

  test('a disk that says another vote is told', () => {
    expect(voted().save('n2', { votedFor: 'n3' }).brokenRules).toEqual(['one-vote']);
  });

  test('the same candidate again, and another in the next term, are right', () => {
    const run = voted();
    run.reply(run.deliver(run.requestVote('n1', 'n2', 1)), createGrant(1));
    const next = run.deliver(run.requestVote('n3', 'n2', 2));
    run.save('n2', { currentTerm: 2, votedFor: 'n3' }).reply(next, createGrant(2));
    expect(run.brokenRules).toEqual([]);
  });

  test('a life that crashed before it saved its own vote had not voted', () => {
    const run = new HandWrittenRaftRun();
    run.requestVote('n2', 'n3', 1);
    run.restart('n2');
    const came = run.deliver(run.requestVote('n1', 'n2', 1));
    run.save('n2', { currentTerm: 1, votedFor: 'n1' }).reply(came, createGrant(1));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('keeps-vote, term-never-falls', () => {
  test('a vote that is wiped from the disk in its term is told', () => {
    expect(voted().save('n2', { votedFor: null }).brokenRules).toEqual(['keeps-vote']);
  });

  test('a new life that wipes it has forgotten it', () => {
    const run = voted().restart('n2').save('n2', { votedFor: null });
    expect(run.brokenRules).toEqual(['restores-from-disk', 'keeps-vote']);
  });

  test('a term that falls is told', () => {
    const run = voted()
      .save('n2', { currentTerm: 3, votedFor: null })
      .save('n2', { currentTerm: 2 });
    expect(run.brokenRules).toEqual(['term-never-falls']);
  });

  test('the new term first, and then the vote, in two saves, is right', () => {
    const run = voted().save('n2', { currentTerm: 2 }).save('n2', { votedFor: 'n3' });
    expect(run.brokenRules).toEqual([]);
  });
});

describe('vote-durable, term-durable', () => {
  test('a vote that leaves before it is saved is told, and a term', () => {
    const run = new HandWrittenRaftRun();
    run.reply(run.deliver(run.requestVote('n1', 'n2', 1)), createGrant(1));
    expect(run.brokenRules).toEqual(['term-durable']);
    const second = new HandWrittenRaftRun().save('n2', { currentTerm: 1 });
    second.reply(second.deliver(second.requestVote('n1', 'n2', 1)), createGrant(1));
    expect(second.brokenRules).toEqual(['vote-durable']);
  });

  test('a leader that counts its own vote has it on the disk', () => {
    const run = new HandWrittenRaftRun();
    const came = run.deliver(run.requestVote('n1', 'n2', 1));
    run.save('n2', { currentTerm: 1, votedFor: 'n1' }).deliver(run.reply(came, createGrant(1)));
    run.append('n1', 'n2', 1, [0, 0]);
    expect(run.brokenRules).toEqual(['term-durable']);
  });

  test('entries are not accepted in a term that is not on the disk; a heartbeat may be', () => {
    const run = new HandWrittenRaftRun().elect('n1', 1, ['n2']);
    const log = run.proposeAndSave('n1', 1, [], 'x1');
    run.exchange(run.append('n1', 'n3', 1, [0, 0]), createAppendSuccess(1));
    expect(run.brokenRules).toEqual([]);
    const came = run.deliver(run.append('n1', 'n3', 1, [0, 0], log));
    run.save('n3', { log: createLog(log) }).reply(came, createAppendSuccess(1));
    expect(run.brokenRules).toEqual(['term-durable']);
  });

  test('a newer term on the disk will do, and a refusal needs nothing', () => {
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
    'a vote for a candidate whose log ends at %j is told',
    (end) => {
      expect(asked(end, true)).toEqual(['up-to-date']);
      expect(asked(end, false)).toEqual([]);
    },
  );

  test.each([[[2, 2]], [[3, 2]], [[1, 3]]] as const)(
    'a candidate whose log ends at %j is owed the vote',
    (end) => {
      expect(asked(end, true)).toEqual([]);
      expect(asked(end, false)).toEqual(['grants-vote']);
    },
  );

  test('who may have granted another, and has not answered, may refuse', () => {
    const run = new HandWrittenRaftRun();
    const first = run.deliver(run.requestVote('n1', 'n2', 1));
    run.reply(run.deliver(run.requestVote('n3', 'n2', 1)), createVoteRefusal(1));
    run.save('n2', { currentTerm: 1, votedFor: 'n1' }).reply(first, createGrant(1));
    expect(run.brokenRules).toEqual([]);
  });

  test('who has asked for votes itself may refuse, and so may who has voted', () => {
    const run = new HandWrittenRaftRun();
    run.requestVote('n2', 'n1', 1);
    run.reply(run.deliver(run.requestVote('n3', 'n2', 1)), createVoteRefusal(1));
    expect(run.brokenRules).toEqual([]);
  });

  test('who has saved a vote for itself may refuse before it asks; not by an older vote', () => {
    const run = new HandWrittenRaftRun().save('n2', { currentTerm: 1, votedFor: 'n2' });
    run.reply(run.deliver(run.requestVote('n3', 'n2', 1)), createVoteRefusal(1));
    expect(run.brokenRules).toEqual([]);
    const came = run.deliver(run.requestVote('n3', 'n2', 2));
    run.save('n2', { currentTerm: 2 }).reply(came, createVoteRefusal(2));
    expect(run.at(run.now + 10).brokenRules).toEqual(['grants-vote']);
  });

  test('who starts an election of that term a moment later may have refused for it', () => {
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

  test('a server that does not take over a newer term owes its vote all the same', () => {
    const run = new HandWrittenRaftRun();
    run.reply(run.deliver(run.requestVote('n3', 'n2', 4)), createVoteRefusal(0));
    expect(run.brokenRules).toContain('grants-vote');
  });

  test('who has voted for a candidate owes it the same answer when it asks again', () => {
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

  test('a server that hears a leader may refuse where the story allows it', () => {
    const run = new HandWrittenRaftRun({ stickiness: true });
    run.reply(run.deliver(run.requestVote('n3', 'n2', 1)), createVoteRefusal(0));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('candidate-log', () => {
  const claims = (end: readonly [number, number]): readonly string[] => {
    const run = withLog();
    run.save('n2', { currentTerm: 3, votedFor: 'n2' }).requestVote('n2', 'n1', 3, end);
    return run.brokenRules;
  };

  test('a claim of less, of more, or of an entry that is not, is told', () => {
    expect(claims([1, 1])).toEqual(['candidate-log']);
    expect(claims([3, 2])).toEqual(['candidate-log']);
    expect(claims([2, 1])).toEqual(['candidate-log']);
  });

  test('the end of the log is right, also of one that an unanswered request may have cut', () => {
    expect(claims([2, 2])).toEqual([]);
    const run = withLog().elect('n1', 3, ['n3'], [1, 1]);
    const log = run.proposeAndSave('n1', 3, [createEntry(1, 'x1')], 'y2');
    run.deliver(run.append('n1', 'n2', 3, [1, 1], log.slice(1)));
    run.requestVote('n2', 'n3', 4, [1, 1]);
    expect(run.brokenRules).toEqual([]);
  });

  test('a new life that claims an empty log has forgotten it', () => {
    const run = withLog().restart('n2').save('n2', { currentTerm: 3, votedFor: 'n2' });
    run.requestVote('n2', 'n1', 3, [0, 0]);
    expect(run.brokenRules).toEqual(['restores-from-disk', 'candidate-log']);
  });
});

describe('new-term', () => {
  test('a new life that goes on with the campaign of another is told', () => {
    const run = new HandWrittenRaftRun()
      .save('n1', { currentTerm: 1, votedFor: 'n1' })
      .restart('n1');
    run.requestVote('n1', 'n2', 1);
    expect(run.brokenRules).toEqual(['new-term']);
  });

  test('a term that was led in another life is not led again', () => {
    const run = new HandWrittenRaftRun().elect('n1', 1, ['n2']).restart('n1');
    run.append('n1', 'n2', 1, [0, 0]);
    expect(run.brokenRules).toContain('new-term');
  });

  test('asking again in one life is right, and so is a term that was only heard of', () => {
    const run = new HandWrittenRaftRun().save('n1', { currentTerm: 1, votedFor: 'n1' });
    run.requestVote('n1', 'n2', 1);
    run.requestVote('n1', 'n2', 1);
    run.save('n3', { currentTerm: 2 }).restart('n3').save('n3', { votedFor: 'n3' });
    run.requestVote('n3', 'n2', 2);
    expect(run.brokenRules).toEqual([]);
  });
});
