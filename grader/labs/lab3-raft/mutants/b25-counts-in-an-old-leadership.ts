import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { Term } from '../../../../labs/lab3-raft/types.ts';
import { Leadership, type LeaderContext } from '../../../../solutions/lab3-raft/leadership.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A leader commits entries based on late replies from an earlier term in which it was leader.',
  killers: ['3b-late-majority'],
  rule: 'commit-majority',
});

class Leads extends Leadership {
  readonly #now: () => Leadership | undefined;

  constructor(server: LeaderContext, now: () => Leadership | undefined) {
    super(server);
    this.#now = now;
  }

  protected override isStillLeading(term: Term): boolean {
    this.server.observeReplyTerm(term);
    return this.#now() !== undefined;
  }

  protected override sendTo(peer: NodeId): void {
    if ((this.#now() ?? this) === this) super.sendTo(peer);
  }

  protected override advanceCommitIndex(): void {
    const { decisions, log, commitIndex, term } = this.server;
    const index = decisions.majorityIndex(this.matchIndexes());
    if (index > commitIndex && decisions.mayCommit(log, index, term)) this.server.commitTo(index);
  }
}

class Mutant extends RaftServer {
  protected override becomeLeader(): Leadership {
    return super.becomeLeader(new Leads(this, () => this.leadership));
  }
}

export const start = startWithServer(Mutant);
