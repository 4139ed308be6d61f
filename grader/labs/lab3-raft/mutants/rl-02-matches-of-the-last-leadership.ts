import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { Index } from '../../../../labs/lab3-raft/types.ts';
import {
  Leadership,
  type Follower,
  type LeaderContext,
} from '../../../../solutions/lab3-raft/leadership.ts';
import { lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A reelected leader keeps the `matchIndex` values from its previous term as leader.',
  killers: ['3b-phantom-replicas'],
  rule: 'commit-majority',
});

class Leads extends Leadership {
  readonly #before: ReadonlyMap<NodeId, Index>;

  constructor(server: LeaderContext, before: ReadonlyMap<NodeId, Index>) {
    super(server);
    this.#before = before;
  }

  get matches(): ReadonlyMap<NodeId, Index> {
    const match = (peer: NodeId, { progress }: Follower): Index =>
      Math.max(progress.matchIndex, this.#before.get(peer) ?? 0);
    return new Map([...this.followers].map(([peer, one]) => [peer, match(peer, one)]));
  }

  protected override advanceCommitIndex(): void {
    const { decisions, log, commitIndex } = this.server;
    const index = decisions.majorityIndex([lastIndex(log), ...this.matches.values()]);
    if (index > commitIndex && decisions.mayCommit(log, index, this.term))
      this.server.commitTo(index);
  }
}

class Mutant extends RaftServer {
  #matches: ReadonlyMap<NodeId, Index> = new Map();

  protected override stepDown(): void {
    if (this.leadership instanceof Leads) this.#matches = this.leadership.matches;
    super.stepDown();
  }

  protected override becomeLeader(): Leadership {
    return super.becomeLeader(new Leads(this, this.#matches));
  }
}

export const start = startWithServer(Mutant);
