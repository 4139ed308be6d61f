import { defineMutant } from '#kit/mutant';
import type { RaftCells, Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower replies to InstallSnapshot without saving the snapshot.',
  killers: ['3d-install-crash'],
  rule: 'install-durable',
});

class Mutant extends RaftServer {
  #installing = false;

  protected override install(snapshot: Snapshot): void {
    this.#installing = true;
    super.install(snapshot);
    this.#installing = false;
  }

  protected override persist(more?: Partial<RaftCells>): void {
    if (this.#installing) this.saved = { ...this.saved, log: this.log };
    else super.persist(more);
  }
}

export const start = startWithServer(Mutant);
