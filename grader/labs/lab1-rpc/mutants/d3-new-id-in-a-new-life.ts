import { defineMutant } from '#kit/mutant';
import { DurableRpcClient, type Memory } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After a restart, a client retries its old intents under a new client ID.',
  killers: ['1d-same-name', '1d-intent', '1d-storm'],
  rule: 'one-call-one-id',
});

class Mutant extends DurableRpcClient {
  protected override loadMemory(): Memory {
    return { ...super.loadMemory(), name: this.createClientId() };
  }
}

export const start = startWithDurableClient(Mutant);
