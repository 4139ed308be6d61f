import { defineMutant } from '#kit/mutant';
import type { RaftCells } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server saves the trimmed log first, and then saves the snapshot separately.',
  killers: ['3d-between-saves'],
  rule: 'no-gap-on-disk',
});

class Mutant extends RaftServer {
  protected override persist(more: Partial<RaftCells> = {}): void {
    super.persist();
    super.persist(more);
  }
}

export const start = startWithServer(Mutant);
