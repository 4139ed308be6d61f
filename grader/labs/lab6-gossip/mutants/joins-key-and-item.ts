import { defineMutant } from '#kit/mutant';
import type { Change } from '../../../../labs/lab6-gossip/types.ts';
import { Copy, type Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithCopy } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica treats two adds as duplicates if they give the same `key#item` string.',
  killers: ['6a-any-text'],
  rule: 'spreads',
});

const join = (change: Change): string => `${change.key}#${'value' in change ? change.value : ''}`;

class Mutant extends Copy {
  readonly #keys = new Map<string, string>();

  override apply(write: Write): void {
    const { change } = write;
    if (change.kind !== 'add') return super.apply(write);
    const key = this.#keys.get(join(change)) ?? change.key;
    this.#keys.set(join(change), key);
    if (key === change.key) super.apply(write);
  }
}

export const start = startWithCopy(Mutant);
