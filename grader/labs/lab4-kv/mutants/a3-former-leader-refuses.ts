import { defineMutant } from '#kit/mutant';
import type { Plain } from '#harness';
import type { Submitted } from '../../../../labs/lab4-kv/types.ts';
import { LogReplica } from '../../../../solutions/lab4-kv/replica.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After losing a proposal, a server rejects all requests, even if it is reelected.',
  killers: ['4a-nobody-waits'],
  rule: 'store-recovers',
});

class Mutant extends LogReplica {
  isDeposed = false;

  override async submit(command: Plain): Promise<Submitted> {
    if (this.isDeposed) return { status: 'not-leader' };
    const result = await super.submit(command);
    this.isDeposed ||= result.status === 'unknown';
    return result;
  }
}

export const start = startWithReplica(Mutant);
