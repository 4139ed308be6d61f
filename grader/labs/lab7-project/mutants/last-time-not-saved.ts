import { defineMutant } from '#kit/mutant';
import type { Key } from '../../../../labs/lab7-project/types.ts';
import { QuorumRegister, type Copy } from '../../../../solutions/lab7-project/register.ts';
import { AsksItselfRemotely } from './shared/asks-itself-remotely.ts';
import { startWithRegister } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A server doesn't save the last timestamp that it assigned to a put.",
  killers: ['7a-short-lives'],
  rule: 'linearizable',
});

class Mutant extends QuorumRegister {
  private lastTime = 0;

  protected override chooseTime(_: Key, newest: Copy): number {
    this.lastTime = Math.max(newest.time, this.lastTime) + 1;
    return this.lastTime;
  }
}

export const start = startWithRegister(Mutant, AsksItselfRemotely);
