import { defineMutant } from '#kit/mutant';
import {
  DurableRpcClient,
  type UnfinishedIntent,
} from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client stops resuming an intent after 100 restarts.',
  killers: ['1d-intent'],
  rule: 'intent-is-kept',
});

class Mutant extends DurableRpcClient {
  override resumeUnfinished(): void {
    for (const [intent, one] of this.listUnfinished()) {
      const restarts = ((one as { restarts?: number }).restarts ?? 0) + 1;
      this.save(this.withIntent(intent, { ...one, restarts } as UnfinishedIntent));
      if (restarts <= 100) this.startCall(intent);
    }
  }
}

export const start = startWithDurableClient(Mutant);
