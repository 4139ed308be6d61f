import type { Snapshot } from '#lab3';
import { defineMutant } from '#kit/mutant';
import { LogReplica } from '../../../../solutions/lab4-kv/replica.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A server replies `not-leader` to a pending request whose index is covered by a snapshot.',
  killers: ['4c-installed'],
  rule: 'refusal-is-final',
});

class Mutant extends LogReplica {
  protected override restore(snapshot: Snapshot): void {
    super.restore(snapshot);
    for (const index of this.waiting.keys())
      if (index <= snapshot.lastIncludedIndex) this.settle(index, { status: 'not-leader' });
  }
}

export const start = startWithReplica(Mutant);
