import type { Millis } from '#harness';
import { defineMutant } from '#kit/mutant';
import { idOf, type Write, type WriteId } from '../../../../solutions/lab6-gossip/merge.ts';
import { DirectReplica } from './shared/direct-replica.ts';
import { TombstoneCopy } from './shared/per-writer-order.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica waits only 5 s for the dependencies of a write before showing it.',
  killers: ['6c-reply-first'],
  rule: 'causes-first',
});

class Mutant extends DirectReplica {
  readonly #since = new Map<WriteId, Millis>();

  override start(): this {
    this.env.spawn('retry', async () => {
      for (;;) {
        await this.env.sleep(1000);
        this.accept([]);
      }
    });
    return super.start();
  }

  protected override isReady(write: Write): boolean {
    const since = this.#since.get(idOf(write)) ?? this.env.now();
    this.#since.set(idOf(write), since);
    const isNext = write.number === this.countOf(write.origin) + 1;
    return super.isReady(write) || (isNext && this.env.now() - since > 5000);
  }
}

export const start = startWithReplica(Mutant, TombstoneCopy);
