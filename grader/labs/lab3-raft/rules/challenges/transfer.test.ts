import { expect, test } from 'vitest';
import { HandWrittenRaftRun } from '../hand-written-run.ts';
import { transferMonitor } from './transfer-rules.ts';

test.each([
  { replyAt: 10, broken: ['pauses-during-transfer'] },
  { replyAt: 130, broken: [] },
])('a proposal after a TimeoutNow reply at $replyAt ms violates $broken', ({ replyAt, broken }) => {
  const run = new HandWrittenRaftRun({}, undefined, undefined, [transferMonitor]);
  const call = { node: 'n1', life: 1, call: 0, method: 'transferLeadership', args: ['n2'] };
  run.elect('n1', 1, ['n2']).emit({ type: 'invoke', ...call });
  const request = run.ask('n1', 'n2', 'TimeoutNow', { term: 1, leaderId: 'n1' });
  run.at(replyAt).exchange(request, { term: 1 });
  run.at(140).propose('n1', 'x1', { index: 1, term: 1 });
  expect(run.brokenRulesOnRequest).toEqual(broken);
});

test.each([
  { term: 1, broken: ['hands-over'] },
  { term: 2, broken: [] },
])('a transfer that never ends, after a vote request for term $term', ({ term, broken }) => {
  const run = new HandWrittenRaftRun({}, undefined, undefined, [transferMonitor]);
  const call = { node: 'n1', life: 1, call: 0, method: 'transferLeadership', args: ['n2'] };
  run.elect('n1', 1, ['n2']).requestVote('n3', 'n2', term);
  run.calm().emit({ type: 'invoke', ...call });
  expect(run.wait(1000).brokenRulesOnRequest).toEqual(broken);
});
