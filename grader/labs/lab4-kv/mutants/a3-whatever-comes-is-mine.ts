import { defineMutant } from '#kit/mutant';
import { LogReplica } from '../../../../solutions/lab4-kv/replica.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server answers a request with the result of any command at its index.',
  killers: ['4a-another-in-its-place'],
  rule: 'answers-after-commit',
});

class Mutant extends LogReplica {
  protected override isMine(): boolean {
    return true;
  }
  /** Keeps waiting until an entry is applied at the request's index. */
  protected override isAbandoned(): boolean {
    return false;
  }
}

export const start = startWithReplica(Mutant);
