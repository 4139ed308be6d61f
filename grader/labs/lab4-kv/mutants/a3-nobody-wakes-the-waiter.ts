import { defineMutant } from '#kit/mutant';
import { LogReplica } from '../../../../solutions/lab4-kv/replica.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server keeps waiting for a proposed command after it loses leadership.',
  killers: ['4a-nobody-waits'],
  rule: 'answers-requests',
});

class Mutant extends LogReplica {
  protected override isAbandoned(): boolean {
    return false;
  }
}

export const start = startWithReplica(Mutant);
