import { defineMutant } from '#kit/mutant';
import type { Payment } from '../../../../labs/lab1-rpc/types.ts';
import { Payments, type PaidPayment } from '../../../../solutions/lab1-rpc/payments.ts';
import { startWithPayments } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server compares two payments by joining their fields with commas.',
  killers: ['1c-put-payment'],
  rule: 'put-is-idempotent',
});

class Mutant extends Payments {
  protected override isSame(paid: PaidPayment, { from, to, amount }: Payment): boolean {
    return [paid.from, paid.to, paid.amount].join() === [from, to, amount].join();
  }
}

export const start = startWithPayments(Mutant);
