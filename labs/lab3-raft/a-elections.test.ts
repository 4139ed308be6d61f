/** Part A: table-driven tests and a sample scenario. Run with `npm run open lab3`. */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab3';
import { describe, expect, test } from 'vitest';
import { isMajority, isUpToDate, mayGrantVote } from './votes.ts';

describe('isUpToDate: candidate’s index/term vs. voter’s', () => {
  test.each([
    ['equal logs', '3/2', '3/2', true],
    ['both empty', '0/0', '0/0', true],
    ['a longer log of the same term', '4/2', '3/2', true],
    ['a shorter log of the same term', '2/2', '3/2', false],
    ['a later term wins, though the log is shorter', '1/3', '9/2', true],
    ['an earlier term loses, though the log is longer', '9/2', '1/3', false],
  ])('%s: %s to %s', (_why, candidate, own, expected) => {
    expect(isUpToDate(end(candidate), end(own))).toBe(expected);
  });

  function end(text: string): { lastLogIndex: number; lastLogTerm: number } {
    const [lastLogIndex = 0, lastLogTerm = 0] = text.split('/').map(Number);
    return { lastLogIndex, lastLogTerm };
  }
});

describe('mayGrantVote: n2 requests a vote in term 5', () => {
  test.each([
    ['has not voted', 5, null, true],
    ['already voted for n2, whose request arrives again', 5, 'n2', true],
    ['voted for a different candidate', 5, 'n3', false],
    ['has not voted, but is in a later term', 6, null, false],
  ])('%s', (_why, currentTerm, votedFor, expected) => {
    const args = { term: 5, candidateId: 'n2', lastLogIndex: 0, lastLogTerm: 0 };
    expect(mayGrantVote({ currentTerm, votedFor }, args)).toBe(expected);
  });
});

describe('isMajority', () => {
  test.each([
    [2, 3, true],
    [1, 3, false],
    [3, 5, true],
    [2, 5, false],
    [2, 4, false],
    [1, 1, true],
  ])('%i of %i: %s', (count, servers, expected) => {
    expect(isMajority(count, servers)).toBe(expected);
  });
});

const quiet = defineScenario({
  steps: ['A2'],
  points: 0,
  title: 'three servers elect a leader when there are no faults.',
  note: '11-raft-elections#election-timers',
  shape: 'story',
  witnesses: {},
  async run(story) {
    story.startServers(3);
    // There are no faults from here on, so failing to elect a leader violates a rule.
    story.nemesis.endAllFaults();
    await story.sleep(4000);
  },
});

test('A2: three servers elect a leader when there are no faults', async () => {
  const { run, timeline } = await runScenario(quiet, { lab: 'lab3' });
  expect(run.verdict, timeline()).toBe('pass');
});
