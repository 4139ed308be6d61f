import { defineMutant } from '#kit/mutant';
import { Copy, idOf, type Write } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithCopy } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A put supersedes only earlier puts from the same replica.',
  killers: ['6b-slow-clock', '6b-siblings'],
  rule: 'removed-stays-removed',
});

class Mutant extends Copy {
  protected override isSupersededBy(old: Write, write: Write): boolean {
    if (write.change.kind === 'put') return old.origin === write.origin;
    return write.ends.includes(idOf(old));
  }
}

export const start = startWithCopy(Mutant);
