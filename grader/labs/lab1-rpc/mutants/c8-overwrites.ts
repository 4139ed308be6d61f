import { defineMutant } from '#kit/mutant';
import type { Books, Payment } from '../../../../labs/lab1-rpc/types.ts';
import { Payments, type PaidPayment } from '../../../../solutions/lab1-rpc/payments.ts';
import { startWithPayments } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server executes a new payment that reuses an ID, and overwrites the first one.',
  killers: ['1c-put-payment', '1c-storm'],
  rule: 'paid-once',
});

class Mutant extends Payments {
  protected override findEarlier(books: Books, payment: Payment): PaidPayment | undefined {
    const paid = super.findEarlier(books, payment);
    return paid && this.isSame(paid, payment) ? paid : undefined;
  }
}

export const start = startWithPayments(Mutant);
