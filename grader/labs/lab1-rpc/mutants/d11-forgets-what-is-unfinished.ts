import { defineMutant } from '#kit/mutant';
import type { OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { DurableRpcClient, type Memory } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client stops retrying when the application forgets an unfinished intent.',
  killers: ['1d-told-for-ever'],
  rule: 'intent-is-kept',
});

class Mutant extends DurableRpcClient {
  protected override withoutIntent(intent: string): Memory {
    const { [intent]: _dropped, ...intents } = this.memory.intents;
    return { ...this.memory, intents };
  }

  protected override shouldRetry(call: OpenCall): boolean {
    const numbers = this.listUnfinished().map(([, one]) => one.number);
    return super.shouldRetry(call) && numbers.includes(call.number);
  }
}

export const start = startWithDurableClient(Mutant);
