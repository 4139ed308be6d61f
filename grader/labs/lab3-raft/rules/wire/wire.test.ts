import { describe, expect, test } from 'vitest';
import * as types from '../../../../../labs/lab3-raft/types.ts';
import { extendHistory, Service } from '../../../../../labs/lab3-raft/service.ts';
import * as service from '../facts/service-history.ts';
import * as wire from './wire.ts';
import { createEntry, HandWrittenRaftRun } from '../hand-written-run.ts';

const vote: types.RequestVoteArgs = { term: 1, candidateId: 'n1', lastLogIndex: 0, lastLogTerm: 0 };
const append: types.AppendEntriesArgs = {
  term: 1,
  leaderId: 'n1',
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [createEntry(1, 'x1')],
  leaderCommit: 0,
};
const install: types.InstallSnapshotArgs = {
  term: 1,
  leaderId: 'n1',
  lastIncludedIndex: 3,
  lastIncludedTerm: 1,
  data: null,
};
const voted: types.RequestVoteReply = { term: 1, voteGranted: true };
const appended: types.AppendEntriesReply = { term: 1, success: false, conflictIndex: 4 };
const installed: types.InstallSnapshotReply = { term: 1 };

const rpc = (method: string, args: object) => ({ kind: 'rpc', method, call: 1, args });
const answer = (method: string, reply: object) => ({
  kind: 'rpc-reply',
  method,
  call: 1,
  delivery: 2,
  reply,
});
const findErrorPath = (message: object | string | null) =>
  wire.findSchemaError(message as never, 'n1')?.path;

const right: readonly object[] = [
  rpc('RequestVote', vote),
  rpc('RequestVote', { ...vote, extra: 1 }),
  rpc('AppendEntries', append),
  rpc('InstallSnapshot', install),
  rpc('PreVote', vote),
  rpc('TimeoutNow', { term: 1, leaderId: 'n1' }),
  answer('RequestVote', voted),
  answer('AppendEntries', appended),
  answer('AppendEntries', { ...appended, conflictTerm: -1, conflictIndex: -1 }),
  answer('InstallSnapshot', installed),
];

const wrong: readonly (readonly [object | string | null, string])[] = [
  [null, 'message'],
  ['hello', 'message'],
  [{ kind: 'gossip' }, 'message'],
  [rpc('Gossip', vote), 'message.method'],
  [rpc('PreVote', { ...vote, term: 0 }), 'PreVote.args.term'],
  [rpc('RequestVote', { ...vote, term: 0 }), 'RequestVote.args.term'],
  [rpc('RequestVote', { ...vote, candidateId: 'n2' }), 'RequestVote.args.candidateId'],
  [rpc('RequestVote', { ...vote, lastLogIndex: -1 }), 'RequestVote.args.lastLogIndex'],
  [rpc('AppendEntries', { ...append, prevLogTerm: 0.5 }), 'AppendEntries.args.prevLogTerm'],
  [rpc('AppendEntries', { ...append, leaderCommit: '3' }), 'AppendEntries.args.leaderCommit'],
  [rpc('AppendEntries', { ...append, entries: {} }), 'AppendEntries.args.entries'],
  [rpc('AppendEntries', { ...append, entries: ['x1'] }), 'AppendEntries.args.entries[0]'],
  [
    rpc('AppendEntries', { ...append, entries: [{ command: 'x1' }] }),
    'AppendEntries.args.entries[0].term',
  ],
  [
    rpc('AppendEntries', { ...append, entries: [{ term: 1 }] }),
    'AppendEntries.args.entries[0].command',
  ],
  [
    rpc('AppendEntries', {
      ...append,
      entries: Array.from({ length: 101 }, () => createEntry(1, 'x')),
    }),
    'AppendEntries.args.entries',
  ],
  [rpc('InstallSnapshot', { ...install, data: undefined }), 'InstallSnapshot.args.data'],
  [answer('RequestVote', { term: 1 }), 'RequestVote.reply.voteGranted'],
  [
    answer('AppendEntries', { ...appended, conflictIndex: 0.5 }),
    'AppendEntries.reply.conflictIndex',
  ],
  [answer('InstallSnapshot', {}), 'InstallSnapshot.reply.term'],
];

const log = { lastIncludedIndex: 0, lastIncludedTerm: 0, entries: [createEntry(1, 'x1')] };
const cells: readonly (readonly [string, unknown, string | undefined])[] = [
  ['currentTerm', 3, undefined],
  ['currentTerm', -1, 'cell currentTerm'],
  ['votedFor', null, undefined],
  ['votedFor', 1, 'cell votedFor'],
  ['log', log, undefined],
  ['log', [createEntry(1, 'x1')], 'cell log'],
  ['log', { ...log, lastIncludedTerm: undefined }, 'cell log.lastIncludedTerm'],
  ['log', { ...log, entries: [{ term: 1 }] }, 'cell log.entries[0].command'],
  ['snapshot', { lastIncludedIndex: 1, lastIncludedTerm: 1, data: 0 }, undefined],
  ['snapshot', { lastIncludedIndex: 1, lastIncludedTerm: 1, data: 0, servers: ['n1'] }, undefined],
  [
    'snapshot',
    { lastIncludedIndex: 1, lastIncludedTerm: 1, data: 0, servers: 'n1' },
    'cell snapshot.servers',
  ],
  [
    'snapshot',
    { lastIncludedIndex: 0, lastIncludedTerm: 1, data: 0 },
    'cell snapshot.lastIncludedIndex',
  ],
];

describe('wire-format', () => {
  test.each(right)('accepts %j', (message) => {
    expect(findErrorPath(message)).toBeUndefined();
  });

  test.each(wrong)('rejects %j', (message, path) => {
    expect(findErrorPath(message)).toBe(path);
  });

  test.each(cells)('cell %s with %j: %s', (cell, value, path) => {
    expect(wire.findCellError(cell, value as never)?.path).toBe(path);
  });

  test("the grader's constants match types.ts", () => {
    const { HEARTBEAT_INTERVAL, ELECTION_TIMEOUT_MIN, MAX_ENTRIES } = wire;
    expect({ HEARTBEAT_INTERVAL, ELECTION_TIMEOUT_MIN, MAX_ENTRIES }).toEqual({
      HEARTBEAT_INTERVAL: types.HEARTBEAT_INTERVAL,
      ELECTION_TIMEOUT_MIN: types.ELECTION_TIMEOUT_MIN,
      MAX_ENTRIES: types.MAX_ENTRIES,
    });
  });

  test('reports malformed messages and saves with the field path, but not forged messages', () => {
    const run = new HandWrittenRaftRun();
    run.ask('n1', 'n2', 'RequestVote', { ...vote, term: '1' });
    expect(run.brokenRules).toEqual(['wire-format']);
    expect(run.violations[0]?.text).toContain('RequestVote.args.term');
    expect(new HandWrittenRaftRun().save('n1', { votedFor: 7 }).brokenRules).toEqual([
      'wire-format',
    ]);
    const forged = new HandWrittenRaftRun();
    forged.ask('n9', 'n2', 'RequestVote', { ...vote, term: '1' }, true);
    expect(forged.brokenRules).toEqual([]);
  });

  test('propose must return a valid log position or nothing', () => {
    expect(new HandWrittenRaftRun().propose('n1', 'x1', null).brokenRules).toEqual([]);
    expect(new HandWrittenRaftRun().propose('n1', 'x1', { at: 1 }).brokenRules).toEqual([
      'wire-format',
    ]);
    expect(new HandWrittenRaftRun().propose('n1', 'x1', { index: 0, term: 1 }).brokenRules).toEqual(
      ['propose-index'],
    );
  });
});

test("the grader's model of the service matches the given service", () => {
  const given = new Service(0);
  const history = new service.ServiceHistory();
  for (const [i, command] of ['x1', { put: 2 }, ['x3']].entries()) {
    given.apply(i + 1, command);
    history.recordApplied(i + 1, command);
  }
  expect(service.extendHistory(7, 3, 'x')).toBe(extendHistory(7, 3, 'x'));
  expect(history.findDataError(3, given.state)).toBeUndefined();
  expect(history.findDataError(3, { ...given.state, history: 1 })).toContain("doesn't match");
});
