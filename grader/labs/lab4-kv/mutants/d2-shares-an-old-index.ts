import type { Index } from '#lab3';
import { defineMutant } from '#kit/mutant';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server reuses a pending read index request for reads that arrive later.',
  killers: ['4d-any-server'],
  rule: 'fresh-answers',
});

class Mutant extends ReadIndexServer {
  index: Promise<Index | undefined> | undefined;

  protected override findReadIndex(): Promise<Index | undefined> {
    this.index ??= super.findReadIndex().finally(() => {
      this.index = undefined;
    });
    return this.index;
  }
}

export const start = startWithReadIndexServer(Mutant);
