import { defineMutant } from '#kit/mutant';
import { DurableRpcClient, type Memory } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A client saves its ID and next sequence number but keeps its intents only in a variable.',
  killers: ['1d-intent', '1d-same-name', '1d-told-for-ever', '1d-storm'],
  rule: 'intent-is-kept',
});

class Mutant extends DurableRpcClient {
  protected override save(memory: Memory): void {
    this.memory = memory;
    this.env.disk.save({ memory: { ...memory, intents: {} } });
  }
}

export const start = startWithDurableClient(Mutant);
