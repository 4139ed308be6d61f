import type { Index } from '#lab3';
import { defineMutant } from '#kit/mutant';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader gets a read index once and uses it for all reads.',
  killers: ['4d-deposed-reader'],
  rule: 'fresh-answers',
});

class Mutant extends ReadIndexServer {
  index: Index | undefined;

  protected override async askRaft(): Promise<Index | undefined> {
    this.index ??= await super.askRaft();
    return this.index;
  }
}

export const start = startWithReadIndexServer(Mutant);
