import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { DurableRpcClient } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client sends the watermark for the server of its latest intent to all servers.',
  killers: ['1d-two-banks'],
  rule: 'intent-is-kept',
});

class Mutant extends DurableRpcClient {
  protected override watermark(to: NodeId): number {
    return super.watermark(this.listUnfinished().at(-1)?.[1].to ?? to);
  }
}

export const start = startWithDurableClient(Mutant);
