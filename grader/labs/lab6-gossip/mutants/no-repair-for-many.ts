import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { DirectReplica } from './shared/direct-replica.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'With more than 10 replicas, a replica broadcasts batches and skips anti-entropy.',
  killers: ['6d-busiest-dies'],
  rule: 'spreads',
});

class Mutant extends DirectReplica {
  protected override readonly batchDelay: Millis = 1000;

  protected override async repair(): Promise<void> {
    if (this.replicas.length <= 10) await super.repair();
  }
}

export const start = startWithReplica(Mutant);
