import { defineMutant } from '#kit/mutant';
import type { Index } from '#lab3';
import { LogReplica, type TaggedCommand } from '../../../../solutions/lab4-kv/replica.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server reuses command tags after a restart.',
  killers: ['4a-old-entries'],
  rule: 'answers-for-its-entry',
});

class Mutant extends LogReplica {
  count = 0;

  protected override createTag(): string {
    return `${this.env.id} ${++this.count}`;
  }

  /** Matches a waiting request by its tag, regardless of the index. */
  protected override apply(index: Index, tagged: TaggedCommand): void {
    const [place, waiter] = [...this.waiting].find(([, { tag }]) => tag === tagged.tag) ?? [];
    if (place !== undefined) this.waiting.delete(place);
    if (waiter) this.waiting.set(index, waiter);
    super.apply(index, tagged);
  }
}

export const start = startWithReplica(Mutant);
