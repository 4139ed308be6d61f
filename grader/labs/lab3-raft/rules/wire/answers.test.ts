import { describe, expect, test } from 'vitest';
import {
  createAppendRefusal,
  createAppendSuccess,
  createEntry,
  createLog,
  createVoteRefusal,
  HandWrittenRaftRun,
} from '../hand-written-run.ts';
import { lab3Rules } from '../index.ts';
import { readConfirmationMonitor } from '../challenges/read-confirmation.ts';

describe('read-is-confirmed', () => {
  const read = { node: 'n1', life: 1, call: 99, method: 'read' };
  /**
   * n1 answers a read. The servers in `earlier` reply to heartbeats sent before the read began, and
   * those in `later` to heartbeats sent after.
   */
  function answers(servers: number, earlier: string[], later: string[]): readonly string[] {
    const all = Array.from({ length: servers }, (_, i) => `n${i + 1}`);
    const run = new HandWrittenRaftRun({}, all, undefined, [readConfirmationMonitor]);
    const beat = (to: string) => run.append('n1', to, 1, [0, 0]);
    const old = earlier.map(beat);
    run.emit({ type: 'invoke', ...read, args: [] });
    for (const sent of [...old, ...later.map(beat)]) run.exchange(sent, createAppendSuccess(1));
    return run.emit({ type: 'return', ...read, value: { applied: 1 } }).brokenRulesOnRequest;
  }

  test('replies to earlier requests do not count, and no server counts twice', () => {
    expect(answers(3, ['n2', 'n3'], [])).toEqual(['read-is-confirmed']);
    expect(answers(5, [], ['n2', 'n2'])).toEqual(['read-is-confirmed']);
    expect(answers(5, [], ['n2', 'n3'])).toEqual([]);
  });

  test("half of the servers are enough, because the other half can't elect a leader", () => {
    expect(answers(4, [], ['n2'])).toEqual([]);
  });
});

test('retries-immediately: reports a leader that retries only at each heartbeat', () => {
  const backsUp = (delay: number, first = 12): readonly string[] => {
    const run = new HandWrittenRaftRun().elect('n1', 1, ['n2', 'n3'], [first, 1]);
    for (const index of [9, 6, 3])
      run.exchange(
        run.at(run.now + delay).append('n1', 'n2', 1, [index, 1]),
        createAppendRefusal(1),
      );
    return run.brokenRulesOnRequest;
  };
  expect(backsUp(45)).toEqual(['retries-immediately']);
  expect(backsUp(10)).toEqual([]);
  // A leader that pipelines may return to an index that it has already sent.
  expect(backsUp(45, 3)).toEqual([]);
});

test('retries-immediately: `countsRepeats` covers a refusal that follows a heartbeat', () => {
  const backsUp = (options, delay) => {
    const run = new HandWrittenRaftRun(options).elect('n1', 1, ['n2', 'n3'], [12, 1]);
    for (const index of [9, 6, 3]) {
      const first = run.at(run.now + delay).append('n1', 'n2', 1, [index, 1]);
      run.at(run.now + 50).append('n1', 'n2', 1, [index, 1]);
      run.exchange(first, createAppendRefusal(1));
    }
    return run.brokenRulesOnRequest;
  };
  expect(backsUp({ countsRepeats: true }, 45)).toEqual(['retries-immediately']);
  expect(backsUp({ countsRepeats: true }, 10)).toEqual([]);
  expect(backsUp({}, 45)).toEqual([]);
});

test('keeps-vote: a candidate keeps its own vote when it follows the winner of its term', () => {
  const follows = (votedFor: string | null): readonly string[] => {
    const run = new HandWrittenRaftRun().save('n2', { currentTerm: 1, votedFor: 'n2' });
    run.requestVote('n2', 'n3', 1);
    run.elect('n1', 1, ['n3']).deliver(run.append('n1', 'n2', 1, [0, 0]));
    return run.save('n2', { votedFor }).brokenRules;
  };
  expect(follows(null)).toEqual(['keeps-vote']);
  expect(follows('n2')).toEqual([]);
});

test('grants-vote: a refusal does not use up the vote of a term', () => {
  const run = new HandWrittenRaftRun();
  const entries = [createEntry(1, 'x')];
  const came = run.deliver(run.append('n3', 'n1', 1, [0, 0], entries, 0, true));
  run.save('n1', { currentTerm: 1, log: createLog(entries) }).reply(came, createAppendSuccess(1));
  const refuses = (from: string, end: number): readonly string[] => {
    const args = { term: 2, candidateId: from, lastLogIndex: end, lastLogTerm: end };
    run.exchange(run.ask(from, 'n1', 'RequestVote', args, true), createVoteRefusal(2));
    return run.at(run.now + 20).brokenRules;
  };
  expect(refuses('n2', 0)).toEqual([]);
  expect(refuses('n3', 1)).toEqual(['grants-vote']);
});

test("elects-a-leader: nonmembers don't count toward a majority", () => {
  const withoutLeader = (...down: string[]): readonly string[] => {
    const all = ['n1', 'n2', 'n3', 'n4', 'n5'];
    const run = new HandWrittenRaftRun({}, all, all.slice(0, 3), lab3Rules.monitors);
    for (const id of down) run.crash(id);
    return run.calm().at(4000).brokenRules;
  };
  expect(withoutLeader('n1', 'n2')).toEqual([]);
  expect(withoutLeader('n1', 'n4')).toEqual(['elects-a-leader']);
});
