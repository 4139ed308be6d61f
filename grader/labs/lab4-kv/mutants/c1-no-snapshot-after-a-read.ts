import { defineMutant } from '#kit/mutant';
import type { Index } from '#lab3';
import { LogReplica, type TaggedCommand } from '../../../../solutions/lab4-kv/replica.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server never takes a snapshot after it applies a read.',
  killers: ['4c-short-log'],
  rule: 'log-stays-short',
});

class Mutant extends LogReplica {
  declare entry: string;

  protected override apply(index: Index, tagged: TaggedCommand): void {
    this.entry = JSON.stringify(tagged);
    super.apply(index, tagged);
  }

  protected override isSnapshotDue(index: Index): boolean {
    return !this.entry.includes('"op":"get"') && super.isSnapshotDue(index);
  }
}

export const start = startWithReplica(Mutant);
