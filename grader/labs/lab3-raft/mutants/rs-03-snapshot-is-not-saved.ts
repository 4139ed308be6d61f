import { defineMutant } from '#kit/mutant';
import type { RaftCells, Snapshot } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server trims its log, but keeps the snapshot only in memory.',
  killers: ['3d-trim'],
  rule: 'no-gap-on-disk',
});

class Mutant extends RaftServer {
  #newest: Snapshot | undefined;

  override get snapshotOnDisk(): Snapshot {
    return this.#newest ?? super.snapshotOnDisk;
  }

  protected override persist({ snapshot }: Partial<RaftCells> = {}): void {
    this.#newest = snapshot ?? this.#newest;
    super.persist();
  }
}

export const start = startWithServer(Mutant);
