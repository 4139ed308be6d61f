import type { Index } from '#lab3';
import { defineMutant } from '#kit/mutant';
import { LogReplica } from '../../../../solutions/lab4-kv/replica.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A snapshot's index is one less than the index of the last entry it reflects.",
  killers: ['4c-restart'],
  rule: 'restores-its-state',
});

class Mutant extends LogReplica {
  protected override takeSnapshot(index: Index): void {
    this.lastSnapshot = index;
    this.raft.snapshot(index - 1, this.machine.snapshot());
  }
}

export const start = startWithReplica(Mutant);
