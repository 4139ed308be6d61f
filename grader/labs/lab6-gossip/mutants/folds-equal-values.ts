import { defineMutant } from '#kit/mutant';
import { Copy, type Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithCopy } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica drops a write from a peer if it already shows the same value.',
  killers: ['6b-siblings', '6b-add-wins'],
  rule: 'spreads',
});

class Mutant extends Copy {
  override apply(write: Write): void {
    const { key, kind } = write.change;
    const kept = this.liveWrites(key).filter((old) => !this.isSupersededBy(old, write));
    const [text] = this.listValues([write.change]);
    const isListed = this.listValues(kept.map(({ change }) => change)).some((one) => one === text);
    this.live.set(key, kind === 'remove' || isListed ? kept : [...kept, write]);
  }
}

export const start = startWithCopy(Mutant);
