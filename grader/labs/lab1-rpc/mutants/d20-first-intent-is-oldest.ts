import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { DurableRpcClient } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A client assumes that its table lists the oldest intent first, but numeric keys come first.',
  killers: ['1d-storm'],
  rule: 'intent-is-kept',
});

class Mutant extends DurableRpcClient {
  protected override watermark(to: NodeId): number {
    const first = this.listUnfinished().find(([, one]) => one.to === to);
    return first?.[1].number ?? this.memory.nextNumber;
  }
}

export const start = startWithDurableClient(Mutant);
