import type { Snapshot } from '#lab3';
import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab4-kv/node.ts';
import type { CreateReplica } from '../../../../labs/lab4-kv/types.ts';
import { parts } from '../../../../solutions/lab4-kv/index.ts';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { LogReplica } from '../../../../solutions/lab4-kv/replica.ts';

export const declaration = defineMutant({
  mistake: "Restoring a snapshot doesn't wake reads that are waiting for an index to be applied.",
  killers: ['4d-left-behind'],
  rule: 'answers-requests',
});

class Mutant extends LogReplica {
  protected override restore({ lastIncludedIndex, data }: Snapshot): void {
    this.machine.restore(data);
    this.lastSnapshot = lastIncludedIndex;
    this.lastApplied = lastIncludedIndex;
  }
}

const createReplica: CreateReplica = (...args) => new Mutant(...args);

export const start = startWith({
  ...parts,
  createReadIndexServer: (...args) =>
    new ReadIndexServer(...args, { ...parts, createReplica }).start(),
});
