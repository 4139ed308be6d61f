import type { NodeId } from '#harness';
import { defineMutant } from '#kit/mutant';
import { DurableRpcClient } from '../../../../solutions/lab1-rpc/durable-client.ts';
import { startWithDurableClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'After a restart, a client reports that its old intents have ended before it resumes them.',
  killers: ['1d-same-name'],
  rule: 'answers-eventually',
  curedByWaits: { start: 'The delay lets old intents resume before a new one starts.' },
});

class Mutant extends DurableRpcClient {
  protected override watermark(to: NodeId): number {
    const asked = [...this.open.values()].filter((call) => call.to === to);
    return Math.min(this.memory.nextNumber, ...asked.map(({ number }) => number));
  }

  override resumeUnfinished(): void {
    this.env.spawn('take up', async () => {
      await this.env.sleep(200);
      super.resumeUnfinished();
    });
  }
}

export const start = startWithDurableClient(Mutant);
