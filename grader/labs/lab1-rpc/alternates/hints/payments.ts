/** Step C3. An idempotent PUT: if a payment is submitted twice, the money moves only once. */
import { balanceOf, enter, findOwn, move } from '../../../../../labs/lab1-rpc/bank.ts';
import type { Books, Payment, PutReply } from '../../../../../labs/lab1-rpc/types.ts';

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
  const { from, to, amount } = payment;
  const entered = enter(books, 'putPayment', memo);

  const earlier = findOwn(books.payments, payment.payment);
  if (earlier) {
    const isSame = earlier.from === from && earlier.to === to && earlier.amount === amount;
    const status = isSame ? 'paid' : 'conflict';
    return { books: entered, reply: { status, receipt: earlier.receipt } };
  }

  const moved = move(entered, from, to, amount);
  if (!moved)
    return { books: entered, reply: { status: 'declined', balance: balanceOf(books, from) } };

  const receipt = entered.receipts;
  const payments = { ...books.payments, [payment.payment]: { ...payment, receipt } };
  return { books: { ...moved, payments }, reply: { status: 'paid', receipt } };
}
