import { defineMutant } from '#kit/mutant';
import type { Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower restores a snapshot in a separate task, and applies later entries first.',
  killers: ['3d-in-order'],
  rule: 'apply-order',
});

class Mutant extends RaftServer {
  protected override install(snapshot: Snapshot): void {
    this.log = this.decisions.besideSnapshot(this.log, snapshot);
    this.persist({ snapshot });
    this.commitIndex = this.lastApplied = snapshot.lastIncludedIndex;
    this.env.spawn('restore', async () => {
      await this.env.sleep(10);
      this.machine.restore(snapshot);
    });
  }
}

export const start = startWithServer(Mutant);
