import { defineMutant } from '#kit/mutant';
import type { TransactionId } from '../../../../labs/lab5-sharding/types.ts';
import { LockingStore, type LockingState } from '../../../../solutions/lab5-sharding/locks.ts';
import { startWithStore } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A repeated decision finds no lock of its own, and removes a different transaction's.",
  killers: ['5d-transfers'],
  rule: 'tx/all-or-nothing',
});

class Mutant extends LockingStore {
  override decide(state: LockingState, id: TransactionId, commit: boolean): LockingState {
    const locks = Object.entries(state.locks);
    // For a repeated decision, the index is -1, which means the last element.
    const index = locks.findIndex(([holder]) => holder === id);
    return {
      ...super.decide(state, id, commit),
      locks: Object.fromEntries(locks.toSpliced(index, 1)),
    };
  }
}

export const start = startWithStore(Mutant);
