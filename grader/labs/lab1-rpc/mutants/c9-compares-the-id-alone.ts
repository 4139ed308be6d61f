import { defineMutant } from '#kit/mutant';
import { Payments } from '../../../../solutions/lab1-rpc/payments.ts';
import { startWithPayments } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server returns `paid` for a different payment that reuses an ID.',
  killers: ['1c-put-payment', '1c-storm'],
  rule: 'put-is-idempotent',
});

class Mutant extends Payments {
  protected override isSame(): boolean {
    return true;
  }
}

export const start = startWithPayments(Mutant);
