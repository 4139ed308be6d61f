import { defineMutant } from '#kit/mutant';
import {
  LockingStore,
  parseId,
  type LockingState,
} from '../../../../solutions/lab5-sharding/locks.ts';
import { startWithStore } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    "A group rejects a late prepare for a clerk's last transaction, but not for earlier ones.",
  killers: ['5d-late-prepare'],
  rule: 'tx/rejects-late-prepare',
});

class Mutant extends LockingStore {
  protected override isDecided({ decided }: LockingState, id: string): boolean {
    const { clerk, number } = parseId(id);
    return number === decided[clerk];
  }
}

export const start = startWithStore(Mutant);
