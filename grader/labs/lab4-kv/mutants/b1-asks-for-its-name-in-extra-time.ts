import { defineMutant } from '#kit/mutant';
import {
  DEADLINE,
  type CallOptions,
  type Operation,
  type Outcome,
} from '../../../../labs/lab4-kv/types.ts';
import { KvClerk } from '../../../../solutions/lab4-kv/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A clerk doesn't count registration time toward a call's deadline.",
  killers: ['4b-nobody-there'],
  rule: 'ends-by-deadline',
});

class Mutant extends KvClerk {
  override async call(operation: Operation, options: CallOptions = {}): Promise<Outcome> {
    const { within = DEADLINE } = options;
    if (this.clientId === undefined) await this.register(this.env.now() + within);
    return this.clientId === undefined ? { status: 'unknown' } : super.call(operation, options);
  }
}

export const start = startWithClerk(Mutant);
