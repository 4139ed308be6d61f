import { defineMutant } from '#kit/mutant';
import type { Submitted } from '../../../../labs/lab4-kv/types.ts';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A server doesn't commit a no-op when it becomes leader for the second time.",
  killers: ['4d-new-leader'],
  rule: 'calls-succeed',
});

class Mutant extends ReadIndexServer {
  committed: Submitted | undefined;

  protected override async commitNoOp(): Promise<Submitted> {
    const submitted = this.committed ?? (await super.commitNoOp());
    if (submitted.status === 'applied') this.committed = submitted;
    return submitted;
  }
}

export const start = startWithReadIndexServer(Mutant);
