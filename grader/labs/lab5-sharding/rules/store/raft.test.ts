import { expect, test } from 'vitest';
import type { NodeId, Plain } from '#harness';
import { HandWrittenRun } from '../../../../tests/support/kit/hand-written-run.ts';
import { lab5Rules } from '../index.ts';
import { raftRulesMonitor } from './raft-rules.ts';

/** Two groups of three servers. */
class TwoClusters extends HandWrittenRun {
  constructor() {
    super([raftRulesMonitor], {});
    for (const group of ['g1', 'g2']) {
      const servers = ['a', 'b', 'c'].map((letter) => group + letter);
      for (const node of servers)
        this.start(node).probe(node, 'role', { role: 'server', group, servers, directory: ['s1'] });
    }
  }

  #call(from: NodeId, to: NodeId, method: string, args: Plain, reply: Plain): void {
    const call = this.next();
    const sent = this.emitSend(from, to, { kind: 'rpc', method, call, args }, false);
    const delivery = this.emitDelivery(sent);
    if (method === 'RequestVote') this.save(to, { currentTerm: 1, votedFor: from });
    const answer = { kind: 'rpc-reply', method, call, delivery, reply };
    this.emitDelivery(this.emitSend(to, from, answer, false));
  }

  /** Elects `leader` for term 1 with the vote of `voter`, and sends a heartbeat. */
  elect(leader: NodeId, voter: NodeId): this {
    const last = { lastLogIndex: 0, lastLogTerm: 0 };
    const previous = { prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
    this.save(leader, { currentTerm: 1, votedFor: leader });
    const ballot = { term: 1, candidateId: leader, ...last };
    this.#call(leader, voter, 'RequestVote', ballot, { term: 1, voteGranted: true });
    const heartbeat = { term: 1, leaderId: leader, ...previous };
    this.#call(leader, voter, 'AppendEntries', heartbeat, { term: 1, success: true });
    return this;
  }

  get brokenRules(): readonly string[] {
    const watched = new Set(lab5Rules.rules.map(({ id }) => id));
    return this.violations.map(({ rule }) => rule).filter((id) => watched.has(id));
  }
}

test('allows one leader per group and term', () => {
  const run = new TwoClusters().elect('g1a', 'g1b').elect('g2a', 'g2b');
  expect(run.brokenRules).toEqual([]);
  expect(run.elect('g1c', 'g1b').brokenRules).toContain('raft/election-safety');
});
