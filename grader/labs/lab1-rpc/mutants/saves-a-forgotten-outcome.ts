import { defineMutant } from '#kit/mutant';
import type { Result } from '../../../../labs/lab1-rpc/types.ts';
import { DurableRpcClient } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client saves the outcome of a forgotten intent, and deletes it in a second save.',
  killers: ['1d-last-reply'],
  rule: 'bounds-client-memory',
});

class Mutant extends DurableRpcClient {
  protected override finish(intent: string, outcome: Result): void {
    const entry = this.findIntent(intent);
    this.save(this.withOutcome(intent, outcome));
    this.resolveWaiting(intent, outcome);
    if (entry?.status === 'unfinished' && entry.forgotten) this.forget(intent);
  }
}

export const start = startWithDurableClient(Mutant);
