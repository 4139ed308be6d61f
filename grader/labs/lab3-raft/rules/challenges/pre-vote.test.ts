import { expect, test } from 'vitest';
import { preVoteMonitor } from './pre-vote-rules.ts';
import {
  createAppendSuccess,
  createEntry,
  createGrant,
  createLog,
  HandWrittenRaftRun,
} from '../hand-written-run.ts';

const createRun = (): HandWrittenRaftRun =>
  new HandWrittenRaftRun({}, undefined, undefined, [preVoteMonitor]);

const askFor = (run: HandWrittenRaftRun, voter: string, lastLogIndex = 0, lastLogTerm = 0) =>
  run.ask('n2', voter, 'PreVote', { term: 3, candidateId: 'n2', lastLogIndex, lastLogTerm });

/** n1, which has two entries from term 2, grants a pre-vote to n2, whose log ends as given. */
function grantPreVote(lastLogIndex: number, lastLogTerm: number): readonly string[] {
  const log = createLog([createEntry(2, 'x1'), createEntry(2, 'x2')]);
  const run = createRun().save('n1', { currentTerm: 2, log });
  const request = askFor(run, 'n1', lastLogIndex, lastLogTerm);
  return run.exchange(request, createGrant(2)).brokenRulesOnRequest;
}

/** n1 leads term 2, and n3 answers its heartbeat now. */
const beat = (run: HandWrittenRaftRun): HandWrittenRaftRun =>
  run.exchange(run.append('n1', 'n3', 2, [0, 0]), createAppendSuccess(2));

test('pre-vote-up-to-date: reports a grant for a shorter log or an older last term', () => {
  expect(grantPreVote(1, 2)).toEqual(['pre-vote-up-to-date']);
  expect(grantPreVote(5, 1)).toEqual(['pre-vote-up-to-date']);
});

test('allows a pre-vote for a log that is at least as up-to-date', () => {
  expect(grantPreVote(2, 2)).toEqual([]);
  expect(grantPreVote(1, 3)).toEqual([]);
});

test('a heartbeat forbids a pre-vote only if it came before the request', () => {
  const led = beat(createRun()).at(140);
  led.exchange(askFor(led, 'n3'), createGrant(2));
  expect(led.brokenRulesOnRequest).toEqual(['refuses-while-led']);
  const slow = createRun();
  const request = slow.deliver(askFor(slow, 'n3'));
  beat(slow).reply(request, createGrant(2));
  expect(slow.brokenRulesOnRequest).toEqual([]);
});

test('a leader that still has a majority must not cast the deciding pre-vote', () => {
  const deposedAfter = (silence: number, run = beat(beat(createRun()))): readonly string[] => {
    run.at(silence);
    run.exchange(askFor(run, 'n1'), createGrant(2)).requestVote('n2', 'n1', 3);
    return run.brokenRulesOnRequest;
  };
  expect(deposedAfter(40)).toEqual(['refuses-while-led']);
  expect(deposedAfter(400)).toEqual([]);
  // Not a violation: n1 may have stepped down (check quorum) just before its only reply arrived.
  expect(deposedAfter(40, beat(createRun()))).toEqual([]);
});

test('a vote is saved only for a server that has sent more than a pre-vote in that term', () => {
  const savedAfter = (isLeader: boolean): readonly string[] => {
    const run = createRun().save('n3', { currentTerm: 2 });
    if (isLeader) run.exchange(run.append('n2', 'n3', 2, [0, 0]), createAppendSuccess(2));
    run.at(400).exchange(askFor(run, 'n3'), createGrant(2));
    return run.save('n3', { votedFor: 'n2' }).brokenRulesOnRequest;
  };
  expect(savedAfter(false)).toEqual(['pre-vote-changes-nothing']);
  expect(savedAfter(true)).toEqual([]);
});
