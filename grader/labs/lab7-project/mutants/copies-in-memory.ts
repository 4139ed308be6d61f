import { defineMutant } from '#kit/mutant';
import type { Key } from '../../../../labs/lab7-project/types.ts';
import {
  QuorumRegister,
  type Copy,
  EMPTY_COPY,
} from '../../../../solutions/lab7-project/register.ts';
import { startWithRegister } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A register server keeps its values only in memory.',
  killers: ['7a-short-lives'],
  rule: 'linearizable',
});

class Mutant extends QuorumRegister {
  private readonly copies = new Map<Key, Copy>();

  protected override load(key: Key): Copy {
    return this.copies.get(key) ?? EMPTY_COPY;
  }

  protected override save(key: Key, copy: Copy): void {
    this.copies.set(key, copy);
  }
}

export const start = startWithRegister(Mutant);
