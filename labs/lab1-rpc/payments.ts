/** Step C3. An idempotent PUT: if a payment is submitted twice, the money moves only once. */
import { todo } from '#harness';
import type { Books, Payment, PutReply } from './types.ts';

/**
 * A pure function that always adds exactly one ledger entry (`enter` in bank.ts). It moves money
 * (`move`) only if the payment is new and the account has sufficient funds. `memo` identifies this
 * call, and `payment.payment` identifies the payment.
 */
export function putPayment(
  books: Books,
  payment: Payment,
  memo: string,
): { books: Books; reply: PutReply } {
  return todo('C3');
}
