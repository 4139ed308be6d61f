import { defineMutant } from '#kit/mutant';
import type { Books, Payment } from '../../../../labs/lab1-rpc/types.ts';
import { Payments, type PutResult } from '../../../../solutions/lab1-rpc/payments.ts';
import { startWithPayments } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'The server stores a declined payment as if it had been paid.',
  killers: ['1c-put-payment'],
  rule: 'put-is-idempotent',
});

class Mutant extends Payments {
  protected override decline(before: Books, payment: Payment, memo: string): PutResult {
    const { books, reply } = super.decline(before, payment, memo);
    return { books: this.recordPayment(books, { ...payment, receipt: books.receipts }), reply };
  }
}

export const start = startWithPayments(Mutant);
