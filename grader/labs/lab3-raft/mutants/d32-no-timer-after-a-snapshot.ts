import { defineMutant } from '#kit/mutant';
import type {
  AppendEntriesArgs,
  AppendEntriesReply,
  Snapshot,
} from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After installing a snapshot, a follower starts no election until its next heartbeat.',
  killers: ['3d-in-order'],
  rule: 'timers-keep-running',
});

class Mutant extends RaftServer {
  #isRecovering = false;

  protected override install(snapshot: Snapshot): void {
    super.install(snapshot);
    this.#isRecovering = true;
  }

  protected override onAppendEntries(args: AppendEntriesArgs): AppendEntriesReply {
    if (args.term >= this.currentTerm) this.#isRecovering = false;
    return super.onAppendEntries(args);
  }

  protected override startElection(): void {
    if (this.#isRecovering) this.resetElectionTimer();
    else super.startElection();
  }
}

export const start = startWithServer(Mutant);
