import { defineMutant } from '#kit/mutant';
import type { Result } from '../../../../labs/lab1-rpc/types.ts';
import { DurableRpcClient } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client keeps outcomes only in a variable.',
  killers: ['1d-told-again', '1d-told-for-ever'],
  rule: 'outcome-is-kept',
});

class Mutant extends DurableRpcClient {
  protected override finish(intent: string, outcome: Result): void {
    this.memory = this.withOutcome(intent, outcome);
    this.resolveWaiting(intent, outcome);
  }
}

export const start = startWithDurableClient(Mutant);
