import { defineMutant } from '#kit/mutant';
import type { TransactionId } from '../../../../labs/lab5-sharding/types.ts';
import {
  LockingStore,
  parseId,
  type LockingState,
} from '../../../../solutions/lab5-sharding/locks.ts';
import { startWithStore } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A late decision lowers the last decided sequence number that a shard stores for a clerk.',
  killers: ['5d-echoes'],
  rule: 'tx/keeps-writes',
});

class Mutant extends LockingStore {
  override decide(state: LockingState, id: TransactionId, commit: boolean): LockingState {
    const { clerk, number } = parseId(id);
    return { ...super.decide(state, id, commit), decided: { ...state.decided, [clerk]: number } };
  }
}

export const start = startWithStore(Mutant);
