import { expect, test } from 'vitest';
import { DesignTracker } from '../../../labs/lab3-raft/story/design-tracker.ts';

const rpc = (method, args) => ({ kind: 'rpc', method, call: args.term, args });
const askVote = (term, at) => ({
  type: 'deliver',
  node: 'n2',
  at,
  message: rpc('RequestVote', { term, candidateId: 'n1', lastLogIndex: 0, lastLogTerm: 0 }),
});
const heartbeat = (term, at) => ({
  type: 'send',
  node: 'n2',
  at,
  message: rpc('AppendEntries', {
    term,
    leaderId: 'n2',
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries: [],
    leaderCommit: 0,
  }),
});

test.each([
  [9, true],
  [11, false],
])(
  "a stale RequestVote doesn't hide whether a newer one was ignored: term %i",
  (term, isSticky) => {
    const design = new DesignTracker();
    for (const event of [askVote(10, 0), askVote(6, 170), heartbeat(term, 280)])
      design.observe(event);
    expect(design.isSticky).toBe(isSticky);
  },
);
