import { defineMutant } from '#kit/mutant';
import type { Key } from '../../../../labs/lab7-project/types.ts';
import { QuorumRegister, type Copy } from '../../../../solutions/lab7-project/register.ts';
import { startWithRegister } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server acknowledges a write before saving it to disk.',
  killers: ['7a-short-lives'],
  rule: 'linearizable',
});

class Mutant extends QuorumRegister {
  private readonly copies = new Map<Key, Copy>();

  protected override load(key: Key): Copy {
    return this.copies.get(key) ?? super.load(key);
  }

  protected override save(key: Key, copy: Copy): void {
    this.copies.set(key, copy);
    void this.env.sleep(0).then(() => super.save(key, this.load(key)));
  }
}

export const start = startWithRegister(Mutant);
