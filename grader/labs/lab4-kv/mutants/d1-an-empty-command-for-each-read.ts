import type { Index } from '#lab3';
import { defineMutant } from '#kit/mutant';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader commits a no-op before each read.',
  killers: ['4d-reads-write-nothing'],
  rule: 'reads-write-nothing',
});

class Mutant extends ReadIndexServer {
  protected override async askRaft(): Promise<Index | undefined> {
    const { status } = await this.commitNoOp();
    return status === 'applied' ? super.askRaft() : undefined;
  }
}

export const start = startWithReadIndexServer(Mutant);
