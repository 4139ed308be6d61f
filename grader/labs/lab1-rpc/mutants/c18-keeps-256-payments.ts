import { defineMutant } from '#kit/mutant';
import type { Books, Payment } from '../../../../labs/lab1-rpc/types.ts';
import { Payments, type PaidPayment } from '../../../../solutions/lab1-rpc/payments.ts';
import { startWithPayments } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server forgets a payment ID once the ledger has 256 newer entries.',
  killers: ['1c-put-payment'],
  rule: 'paid-once',
});

class Mutant extends Payments {
  protected override findEarlier(books: Books, payment: Payment): PaidPayment | undefined {
    const paid = super.findEarlier(books, payment);
    return paid && books.receipts - paid.receipt < 256 ? paid : undefined;
  }
}

export const start = startWithPayments(Mutant);
