import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { Index } from '#lab3';
import { LogReplica, type TaggedCommand } from '../../../../solutions/lab4-kv/replica.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A snapshot's state doesn't reflect the entry at the snapshot's index.",
  killers: ['4c-restart'],
  rule: 'restores-its-state',
});

class Mutant extends LogReplica {
  before: Plain = null;
  protected override apply(index: Index, tagged: TaggedCommand): void {
    this.before = this.machine.snapshot();
    super.apply(index, tagged);
  }
  protected override takeSnapshot(index: Index): void {
    this.lastSnapshot = index;
    this.raft.snapshot(index, this.before);
  }
}

export const start = startWithReplica(Mutant);
