import type { Plain } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { Submitted } from '../../../../labs/lab4-kv/types.ts';
import { LogReplica } from '../../../../solutions/lab4-kv/replica.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader replies `not-leader` to new requests while 128 others are pending.',
  killers: ['4a-many-at-once'],
  rule: 'leader-executes',
});

class Mutant extends LogReplica {
  override async submit(command: Plain): Promise<Submitted> {
    return this.waiting.size >= 128 ? { status: 'not-leader' } : super.submit(command);
  }
}

export const start = startWithReplica(Mutant);
