import { defineMutant } from '#kit/mutant';
import { DurableRpcClient } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After a restart, a client resumes its intents one at a time.',
  killers: ['1d-two-banks'],
  rule: 'intent-is-kept',
});

class Mutant extends DurableRpcClient {
  override resumeUnfinished(): void {
    this.env.spawn('take up', async () => {
      for (const [intent] of this.listUnfinished()) {
        this.startCall(intent);
        await this.outcome(intent);
      }
    });
  }
}

export const start = startWithDurableClient(Mutant);
