import { defineMutant } from '#kit/mutant';
import type { Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower replies to InstallSnapshot before it installs the snapshot.',
  killers: ['3d-install'],
  rule: 'install-durable',
});

class Mutant extends RaftServer {
  protected override install(snapshot: Snapshot): void {
    this.env.spawn('install', async () => {
      await this.env.sleep(5);
      if (snapshot.lastIncludedIndex > this.commitIndex) super.install(snapshot);
    });
  }
}

export const start = startWithServer(Mutant);
