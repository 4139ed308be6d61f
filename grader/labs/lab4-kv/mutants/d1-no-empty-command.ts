import type { Submitted } from '../../../../labs/lab4-kv/types.ts';
import { defineMutant } from '#kit/mutant';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A new leader waits for a client to write instead of proposing a no-op.',
  killers: ['4d-new-leader'],
  rule: 'calls-succeed',
});

class Mutant extends ReadIndexServer {
  protected override async commitNoOp(): Promise<Submitted> {
    return { status: 'unknown' };
  }
}

export const start = startWithReadIndexServer(Mutant);
