import { describe, expect, test } from 'vitest';
import {
  createEntry,
  createGrant,
  createVoteRefusal,
  createAppendRefusal,
  HandWrittenRaftRun,
  createAppendSuccess,
} from '../hand-written-run.ts';

const FIVE = ['n1', 'n2', 'n3', 'n4', 'n5'];

describe('leader-votes, election-safety', () => {
  test('reports a leader without a majority, and lists its voters', () => {
    const run = new HandWrittenRaftRun({}, FIVE).elect('n1', 1, ['n2']);
    expect(run.brokenRules).toEqual(['leader-votes']);
    expect(run.violations[0]?.text).toBe(
      'n1 leads term 1 with 2 of 5 votes (n1, n2). A majority is 3.',
    );
  });

  test("doesn't count duplicate votes or votes from another term", () => {
    const twice = new HandWrittenRaftRun({}, FIVE).save('n1', { currentTerm: 1, votedFor: 'n1' });
    for (let i = 0; i < 2; i++) {
      const came = twice.deliver(twice.requestVote('n1', 'n2', 1));
      twice.save('n2', { currentTerm: 1, votedFor: 'n1' });
      twice.deliver(twice.reply(came, createGrant(1)));
    }
    twice.append('n1', 'n2', 1, [0, 0]);
    expect(twice.brokenRules).toEqual(['leader-votes']);
    const old = new HandWrittenRaftRun().save('n1', { currentTerm: 1, votedFor: 'n1' });
    const came = old.deliver(old.requestVote('n1', 'n2', 1));
    const vote = old.save('n2', { currentTerm: 1, votedFor: 'n1' }).reply(came, createGrant(1));
    old.save('n1', { currentTerm: 2 }).requestVote('n1', 'n3', 2);
    old.deliver(vote);
    old.append('n1', 'n3', 2, [0, 0]);
    expect(old.brokenRules).toEqual(['leader-votes']);
    const counted = old.violations.at(-1)?.proof.find(({ isFocus }) => isFocus);
    expect(counted?.text).toBe("receives n2's vote for term 1");
  });

  test("doesn't count a vote that arrives after the call has timed out", () => {
    const run = new HandWrittenRaftRun().save('n1', { currentTerm: 1, votedFor: 'n1' });
    const came = run.deliver(run.requestVote('n1', 'n2', 1));
    run.deliver(
      run.save('n2', { currentTerm: 1, votedFor: 'n1' }).reply(came, createGrant(1)),
      true,
    );
    run.append('n1', 'n2', 1, [0, 0]);
    expect(run.brokenRules).toEqual(['leader-votes']);
  });

  test('reports two leaders in one term', () => {
    const run = new HandWrittenRaftRun().elect('n1', 1, ['n3']).elect('n2', 1, ['n3']);
    expect(run.brokenRules).toEqual(['one-vote', 'election-safety']);
  });

  test('allows a bare majority, and a single server that elects itself', () => {
    expect(new HandWrittenRaftRun({}, FIVE).elect('n1', 1, ['n2', 'n3']).brokenRules).toEqual([]);
    const alone = new HandWrittenRaftRun({}, ['n1']).save('n1', { currentTerm: 1, votedFor: 'n1' });
    expect(alone.propose('n1', 'x1', { index: 1, term: 1 }).brokenRules).toEqual([]);
  });
});

describe('reply-term, adopts-newer-term, refuses-old-terms', () => {
  const inTermFive = (): HandWrittenRaftRun =>
    new HandWrittenRaftRun().save('n2', { currentTerm: 5 });

  test("reports a reply with a term older than the sender's", () => {
    const run = inTermFive();
    run.reply(run.deliver(run.requestVote('n1', 'n2', 5)), createVoteRefusal(4));
    expect(run.brokenRules).toEqual(['reply-term', 'adopts-newer-term']);
  });

  test('reports a vote granted with an outdated term in the reply', () => {
    const run = inTermFive();
    const came = run.deliver(run.requestVote('n1', 'n2', 6));
    run.save('n2', { currentTerm: 6, votedFor: 'n1' }).reply(came, createGrant(5));
    expect(run.brokenRules).toEqual(['reply-term', 'adopts-newer-term']);
  });

  test("reports a refusal that doesn't adopt the newer term", () => {
    const run = new HandWrittenRaftRun().save('n2', {
      log: { lastIncludedIndex: 0, lastIncludedTerm: 0, entries: [createEntry(1, 'x1')] },
    });
    run.reply(run.deliver(run.requestVote('n1', 'n2', 6)), createVoteRefusal(0));
    expect(run.brokenRules).toContain('adopts-newer-term');
  });

  test('reports accepting a request from an older term', () => {
    const vote = inTermFive();
    vote.reply(vote.deliver(vote.requestVote('n1', 'n2', 4)), createGrant(5));
    expect(vote.brokenRules).toEqual(['refuses-old-terms']);
    const append = new HandWrittenRaftRun().elect('n1', 4, ['n3']).save('n2', { currentTerm: 5 });
    append.exchange(append.append('n1', 'n2', 4, [0, 0]), createAppendSuccess(5));
    expect(append.brokenRules).toEqual(['refuses-old-terms']);
  });

  test('allows replying with a newer term adopted after the request arrived', () => {
    const run = new HandWrittenRaftRun().elect('n1', 4, ['n3']);
    const came = run.deliver(run.append('n1', 'n2', 4, [0, 0]));
    run.save('n2', { currentTerm: 5 }).reply(came, createAppendRefusal(5));
    run.reply(run.deliver(run.requestVote('n1', 'n2', 4)), createVoteRefusal(5));
    expect(run.brokenRules).toEqual([]);
  });
});

describe('step-down', () => {
  const deposed = (): HandWrittenRaftRun => {
    const run = new HandWrittenRaftRun().elect('n1', 1, ['n2']).at(100);
    run.exchange(run.append('n1', 'n3', 1, [0, 0]), createAppendRefusal(2));
    return run;
  };

  test('reports a leader that keeps sending long after it receives a newer term', () => {
    const run = deposed().at(131);
    run.append('n1', 'n2', 1, [0, 0]);
    expect(run.brokenRules).toEqual(['step-down']);
  });

  test('reports accepting a proposal or requesting votes in the old term', () => {
    const run = deposed().at(200).propose('n1', 'x1', { index: 1, term: 1 });
    expect(run.brokenRules).toEqual(['step-down']);
    const asks = new HandWrittenRaftRun();
    asks.exchange(asks.requestVote('n1', 'n2', 1), createVoteRefusal(3)).at(300);
    asks.requestVote('n1', 'n3', 1);
    expect(asks.brokenRules).toEqual(['step-down']);
  });

  test('allows a short grace period, which excludes time spent paused', () => {
    const run = deposed().at(129);
    run.append('n1', 'n2', 1, [0, 0]);
    run.at(130).emit({ type: 'pause', node: 'n1' });
    run.at(900).emit({ type: 'resume', node: 'n1' });
    run.append('n1', 'n2', 1, [0, 0]);
    expect(run.brokenRules).toEqual([]);
  });

  test('a slow clock extends the grace period by a bounded time, even once corrected', () => {
    const slow = { type: 'fault', id: 's1', text: 'slow', nodes: ['n1'], rate: 0.2 } as const;
    const run = new HandWrittenRaftRun()
      .elect('n1', 1, ['n2'])
      .at(90)
      .emit({ ...slow, phase: 'begin' });
    run.at(100).exchange(run.append('n1', 'n3', 1, [0, 0]), createAppendRefusal(2));
    run.at(110).emit({ ...slow, phase: 'end' });
    run.at(245).append('n1', 'n2', 1, [0, 0]);
    expect(run.brokenRules).toEqual([]);
    run.at(260).append('n1', 'n2', 1, [0, 0]);
    expect(run.brokenRules).toEqual(['step-down']);
  });

  test('reports a leader that continues in the newer term without an election', () => {
    const run = deposed().save('n1', { currentTerm: 2, votedFor: 'n1' });
    run.append('n1', 'n2', 2, [0, 0]);
    expect(run.brokenRules).toEqual(['step-down', 'leader-votes']);
  });
});

describe('restores-from-disk', () => {
  test('reports a restarted server that uses a term older than its saved term', () => {
    const run = new HandWrittenRaftRun()
      .save('n1', { currentTerm: 5, votedFor: null })
      .restart('n1');
    run.requestVote('n1', 'n2', 1);
    expect(run.brokenRules).toEqual(['restores-from-disk']);
    const reply = new HandWrittenRaftRun().save('n2', { currentTerm: 5 }).restart('n2');
    reply.reply(reply.deliver(reply.requestVote('n1', 'n2', 1)), createVoteRefusal(1));
    expect(reply.brokenRules).toContain('restores-from-disk');
  });

  test('allows a restarted server to use its saved term or the next one', () => {
    const run = new HandWrittenRaftRun()
      .save('n1', { currentTerm: 5, votedFor: null })
      .restart('n1');
    run.reply(run.deliver(run.requestVote('n2', 'n1', 4)), createVoteRefusal(5));
    run.requestVote('n1', 'n2', 6);
    expect(run.brokenRules).toEqual([]);
  });
});
