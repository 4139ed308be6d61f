import { defineMutant } from '#kit/mutant';
import { DurableRpcClient, type Memory } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After a restart, a client keeps its ID but numbers its calls from 1 again.',
  killers: ['1d-same-name', '1d-told-for-ever', '1d-storm'],
  rule: 'one-id-one-call',
});

class Mutant extends DurableRpcClient {
  protected override loadMemory(): Memory {
    return { ...super.loadMemory(), nextNumber: 1 };
  }
}

export const start = startWithDurableClient(Mutant);
