import { defineMutant } from '#kit/mutant';
import type { Key } from '../../../../labs/lab7-project/types.ts';
import {
  EMPTY_COPY,
  QuorumRegister,
  type Copy,
} from '../../../../solutions/lab7-project/register.ts';
import { startWithRegister } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After a restart, a server skips the empty key when it loads its data.',
  killers: ['7a-short-lives'],
  rule: 'linearizable',
});

class Mutant extends QuorumRegister {
  readonly #savedKeys = new Set<Key>();

  protected override load(key: Key): Copy {
    return key || this.#savedKeys.has(key) ? super.load(key) : EMPTY_COPY;
  }

  protected override save(key: Key, copy: Copy): void {
    this.#savedKeys.add(key);
    super.save(key, copy);
  }
}

export const start = startWithRegister(Mutant);
