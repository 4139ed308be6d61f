import { defineMutant } from '#kit/mutant';
import type { ClientRequestArgs } from '../../../../labs/lab4-kv/types.ts';
import { SessionClerk } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk tracks the log index of its writes, but not of its reads.',
  killers: ['4d-own-writes'],
  rule: 'own-writes',
});

class Mutant extends SessionClerk {
  protected override noteSeen(args: ClientRequestArgs, seen: number): void {
    if (args.operation.op !== 'get') super.noteSeen(args, seen);
  }
}

export const start = startWithClerk(Mutant);
