import { defineMutant } from '#kit/mutant';
import { LockingStore } from '../../../../solutions/lab5-sharding/locks.ts';
import { startWithStore } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A group locks keys again for a transaction that is already decided.',
  killers: ['5d-late-prepare'],
  rule: 'tx/rejects-late-prepare',
});

class Mutant extends LockingStore {
  protected override isDecided(): boolean {
    return false;
  }
}

export const start = startWithStore(Mutant);
