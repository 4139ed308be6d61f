import { defineMutant } from '#kit/mutant';
import type { Index } from '#lab3';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader commits a no-op each time a follower asks for a read index.',
  killers: ['4d-left-behind'],
  rule: 'reads-write-nothing',
});

class Mutant extends ReadIndexServer {
  protected override async onReadIndex(): Promise<{ index: Index | null }> {
    await this.commitNoOp();
    return super.onReadIndex();
  }
}

export const start = startWithReadIndexServer(Mutant);
