import { expect, test } from 'vitest';
import {
  beats,
  createAppendRefusal,
  createVoteRefusal,
  HandWrittenRaftRun,
} from '../hand-written-run.ts';

/** n1 wins term 1 at time 0. Later, n3 asks `voter` for a vote in term 2. */
function challenge(voter: string, at: number, refusalTerm?: number): HandWrittenRaftRun {
  const run = new HandWrittenRaftRun().elect('n1', 1, ['n2']).at(at);
  const request = run.deliver(run.requestVote('n3', voter, 2));
  if (refusalTerm !== undefined) run.reply(request, createVoteRefusal(refusalTerm));
  return run.at(at + 20);
}

const explainRefusal = ({ violations }: HandWrittenRaftRun): string | undefined =>
  violations.find(({ rule }) => rule === 'grants-vote')?.text;

test('a follower may ignore a candidate for one election timeout', () => {
  expect(challenge('n2', 1000, 1).brokenRules).toEqual([]);
  const late = challenge('n2', 1300, 1);
  expect(late.brokenRules).toEqual(['adopts-newer-term', 'grants-vote']);
  expect(explainRefusal(late)).toContain('has had no leader for');
});

test('a refusal that adopts the term is neither excused nor explained as stickiness', () => {
  const run = challenge('n2', 40, 2);
  expect(run.brokenRules).toEqual(['grants-vote']);
  expect(explainRefusal(run)).not.toContain('leader');
});

test("a refusal doesn't mention the disk of a server that has saved nothing", () => {
  const run = new HandWrittenRaftRun();
  run.reply(run.deliver(run.requestVote('n3', 'n2', 1)), createVoteRefusal(1));
  const refusal = run.at(2000).violations.find(({ rule }) => rule === 'grants-vote');
  expect(refusal?.proof.at(-1)?.text).toBe('refuses the vote');
});

test.each([1, undefined])(
  'a leader that replies with term %s leads until it is rejected',
  (term) => {
    const run = beats(challenge('n1', 40, term), 400, 1, ['n2']);
    expect(run.brokenRules).toEqual([]);
    run.exchange(run.append('n1', 'n3', 1, [0, 0]), createAppendRefusal(2));
    expect(beats(run, 600, 1, ['n2']).brokenRules).toEqual(['step-down']);
  },
);

test("a leader that adopts a candidate's term must step down", () => {
  expect(beats(challenge('n1', 40, 2), 400, 1, ['n2']).brokenRules).toContain('step-down');
});
