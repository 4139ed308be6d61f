import { defineMutant } from '#kit/mutant';
import type { Result } from '../../../../labs/lab1-rpc/types.ts';
import {
  DurableRpcClient,
  type UnfinishedIntent,
} from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client tells the server that a call has ended before it saves the outcome.',
  killers: ['1d-told-for-ever'],
  rule: 'answers-eventually',
});

class Mutant extends DurableRpcClient {
  readonly #known = new Set<string>();

  protected override listUnfinished(): [intent: string, one: UnfinishedIntent][] {
    return super.listUnfinished().filter(([intent]) => !this.#known.has(intent));
  }

  protected override finish(intent: string, outcome: Result): void {
    this.#known.add(intent);
    this.env.spawn('save soon', async () => {
      await this.env.sleep(100);
      super.finish(intent, outcome);
    });
  }
}

export const start = startWithDurableClient(Mutant);
