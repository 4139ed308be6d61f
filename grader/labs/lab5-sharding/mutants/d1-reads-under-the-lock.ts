import type { ClientRequestArgs, KvState } from '#lab4';
import { defineMutant } from '#kit/mutant';
import { LockingStore, type LockingState } from '../../../../solutions/lab5-sharding/locks.ts';
import { startWithStore } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A group answers a read of a single key even if the key is locked.',
  killers: ['5d-half-told'],
  rule: 'tx/all-or-nothing',
});

class Mutant extends LockingStore {
  override answerRequest(state: KvState, request: ClientRequestArgs) {
    if (request.operation.op !== 'get') return super.answerRequest(state, request);
    const { locks, ...rest } = state as LockingState;
    const answered = super.answerRequest({ ...rest, locks: {} }, request);
    return { ...answered, state: { ...answered.state, locks } };
  }
}

export const start = startWithStore(Mutant);
