import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { Index } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft-server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server ignores a snapshot that covers only one more entry than its last one.',
  killers: ['3d-edge'],
  rule: 'takes-snapshots',
});

class Mutant extends RaftServer {
  override snapshot(index: Index, data: Plain): void {
    if (index > this.log.lastIncludedIndex + 1) super.snapshot(index, data);
  }
}

export const start = startWithServer(Mutant);
