import { defineMutant } from '#kit/mutant';
import type { Result } from '../../../../labs/lab1-rpc/types.ts';
import { DurableRpcClient } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'An intent that is forgotten before its outcome arrives stays on disk forever.',
  killers: ['1d-told-for-ever'],
  rule: 'bounds-client-memory',
});

class Mutant extends DurableRpcClient {
  protected override finish(intent: string, outcome: Result): void {
    this.save(this.withOutcome(intent, outcome));
    this.resolveWaiting(intent, outcome);
  }
}

export const start = startWithDurableClient(Mutant);
