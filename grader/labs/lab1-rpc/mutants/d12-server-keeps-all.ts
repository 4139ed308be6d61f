import { defineMutant } from '#kit/mutant';
import { DurableRpcClient } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client never tells the server which calls have ended.',
  killers: ['1d-told-for-ever'],
  rule: 'bounds-server-memory',
});

class Mutant extends DurableRpcClient {
  protected override watermark(): number {
    return 0;
  }
}

export const start = startWithDurableClient(Mutant);
