import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import type { Plain } from '#harness';
import type { LogCell, RaftEnv } from '../../../../labs/lab3-raft/types.ts';
import { startScriptedRaft } from '../../support/odd-programs/scripted-raft.ts';
import { listSequences } from './enumerate.ts';
import { findDisagreement, parseEntries } from './raft-model.ts';
import { formatTuple, parseNumbers, readProblem } from './read-problem.ts';
import { simulate } from './simulate.ts';

const { question, answer } = readProblem(13);
const SERVERS = ['leader', 'follower'];

function parseRequest(text: string): Record<string, Plain> {
  const [index, term, leaderCommit] = parseNumbers(text);
  if (text.startsWith('InstallSnapshot'))
    return { lastIncludedIndex: index, lastIncludedTerm: term, data: null };
  const entries = parseEntries(text.split('entries')[1]);
  return { prevLogIndex: index, prevLogTerm: term, leaderCommit, entries };
}

/** Sends a request to the reference Raft, and describes its state as the answer's table does. */
async function runFollower(request: string): Promise<string[]> {
  const lastIncludedIndex = question.a.number(/snapshot ends at index (\d)/);
  const position = { lastIncludedIndex, lastIncludedTerm: question.a.number(/in term (\d)/) };
  const term = question.a.number(/leader of term (\d)/);
  const commitIndex = question.a.number(/`commitIndex` is (\d)/);
  const entries = parseEntries(question.a.inlineCode[0]);
  const prevLogTerm = entries[commitIndex - lastIncludedIndex - 1].term;
  const heartbeat = { prevLogIndex: commitIndex, prevLogTerm, entries: [] };
  let state: string[] = [];
  await simulate(
    SERVERS,
    (env) => {
      env.disk.save({ log: { ...position, entries }, snapshot: { ...position, data: null } });
      return {
        ...startScriptedRaft(env as unknown as RaftEnv, SERVERS),
        log: () => env.disk.load('log'),
        call: (method: string, args: object) =>
          env.rpc.call('follower', method, { term, leaderId: 'leader', ...args }),
      };
    },
    async (world) => {
      await world.invoke('leader', 'call', 'AppendEntries', {
        ...heartbeat,
        leaderCommit: commitIndex,
      });
      await world.invoke('leader', 'call', request.split(' ')[0], parseRequest(request));
      const log = (await world.invoke('follower', 'log')) as LogCell;
      const applied = (await world.invoke('follower', 'applied')) as number;
      const terms = log.entries.map((entry) => entry.term).join(' ') || 'empty';
      state = [log.lastIncludedIndex, terms, Math.max(applied, log.lastIncludedIndex)].map(String);
    },
  );
  return state;
}

test('(a) the follower after each request', async () => {
  for (const [i, [name, request]] of question.a.rows.entries())
    expect(answer.a.rows[i]).toEqual([name, ...(await runFollower(request))]);
});

test('(b) the run breaks a follower that discards its log, but is impossible in Raft', () => {
  expect(answer.b.bold).toEqual(findDisagreement(answer.b.rows, 'discards its log'));
  expect(() => findDisagreement(answer.b.rows, 'none')).toThrow('the vote is denied');
});

const execute = (commands: string[]): string =>
  formatTuple(runInNewContext(`${commands.join(';')}; [x, y]`, { x: 0, y: 0 }) as number[]);
const executeWithRestart = (log: string[]): string => execute([...log, ...log.slice(1)]);

test('(c) the state after a restart from a mislabeled snapshot', () => {
  expect(answer.c.rows).toEqual(
    question.c.rows.map(([name, ...log]) => [name, execute(log), executeWithRestart(log)]),
  );
});

test('(d) idempotent commands are not enough, but constant assignments are', () => {
  const [idempotence, example, constants] = answer.d.bold;
  const judge = (logs: string[][]): string =>
    logs.every((log) => execute(log) === executeWithRestart(log)) ? 'enough' : 'not enough';
  const log = question.c.rows.find(([name]) => name === example)?.slice(1) ?? [];
  expect(execute(log.flatMap((command) => [command, command]))).toBe(execute(log));
  expect(idempotence).toBe(judge([log]));
  expect(constants).toBe(judge(listSequences(['x = 1', 'x = 2', 'y = 3'], 3)));
});
