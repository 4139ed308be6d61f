import { expect, test } from 'vitest';
import { listSequences } from './enumerate.ts';
import { findDisagreement, Server, type AppendRequest } from './raft-model.ts';
import { formatList, readProblem } from './read-problem.ts';

const { question, answer } = readProblem(14);

/** Returns the leader after (a), and its `matchIndex` and `commitIndex` after each reply. */
function runLeader(): { leader: Server; rows: string[][] } {
  const leader = new Server('none', question.intro.find(/log is `(.+?)`/)[0]);
  leader.term = question.intro.number(/five servers in term (\d)/);
  leader.commit(question.intro.number(/`commitIndex` is (\d)/));
  const followers: Record<string, Server> = {};
  const rows = question.a.rows.map(([reply, from, ...request]) => {
    const [term, prevLogIndex, count] = request.map(Number);
    const follower = (followers[from] ??= new Server('none'));
    if (term === leader.term) leader.countCopy(follower, prevLogIndex + count, 5);
    return [reply, leader.matched.get(follower) ?? 0, leader.commitIndex].map(String);
  });
  return { leader, rows };
}

const { leader, rows } = runLeader();

test('(a) matchIndex and commitIndex after each reply', () => {
  expect(answer.a.rows).toEqual(rows);
});

/** The indexes at which a follower with the shortcut applies an entry that the leader lacks. */
function listWrongIndexes(terms: string, request: AppendRequest): number[] {
  const follower = new Server('commits to its log end', terms);
  follower.receiveEntries(request);
  return follower.applied
    .map((_command, i) => i + 1)
    .filter((index) => follower.termAt(index) !== leader.termAt(index));
}

test('(b) the request makes the follower apply wrong entries', () => {
  const [prevLogIndex, prevLogTerm, leaderCommit] = answer.b.bold.map(Number);
  const request = { prevLogIndex, prevLogTerm, leaderCommit, entries: [] };
  expect(request).toEqual(leader.createRequest(prevLogIndex + 1, prevLogIndex));
  const [terms] = question.b.find(/the log `(.+?)`/);
  expect(answer.b.bold.at(-1)).toBe(formatList(listWrongIndexes(terms, request)));
});

test('(c) the shortcut is safe if every request reaches the end of the log', () => {
  // Each follower shares a prefix with the leader, and then has entries that the leader lacks.
  const terms = leader.log.map(({ term }) => term);
  const lengths = [...terms.keys(), terms.length];
  const wrong = listSequences(lengths, 3).flatMap(([shared, stale, prevLogIndex]) =>
    listWrongIndexes(
      `${terms.slice(0, shared).join(' ')} ${'9 '.repeat(stale)}`,
      leader.createRequest(prevLogIndex + 1, terms.length),
    ),
  );
  expect(answer.c.bold).toEqual([wrong.length === 0 ? 'Yes' : 'No']);
});

test('(d) the run breaks a leader that changes terms, but is impossible in Raft', () => {
  expect(answer.d.bold).toEqual(findDisagreement(answer.d.rows, 'changes terms'));
  expect(() => findDisagreement(answer.d.rows, 'none')).toThrow('the vote is denied');
});
