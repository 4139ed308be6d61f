/** Given. The bank: the service that clients call in this lab. */
import type { Millis, Plain } from '#harness';
import type { Account, Args, Books, Method, Payment, PutReply, Service, Step } from './types.ts';

/** The number of recent ledger entries kept in `lastPage`. */
const PAGE = 32;

export const emptyBooks: Books = {
  balances: {},
  owners: {},
  payments: {},
  receipts: 0,
  lastPage: [],
};

/** Looks up a key in a record, ignoring inherited properties such as `constructor`. */
export const findOwn = <T>(record: { readonly [name: string]: T }, name: string): T | undefined =>
  Object.hasOwn(record, name) ? record[name] : undefined;

export const balanceOf = ({ balances }: Books, account: Account): number =>
  findOwn(balances, account) ?? 0;

/** Returns the ledger after a transfer, or undefined if `from` has insufficient funds. */
export function move(books: Books, from: Account, to: Account, amount: number): Books | undefined {
  if (balanceOf(books, from) < amount) return undefined;
  const less = { ...books.balances, [from]: balanceOf(books, from) - amount };
  return { ...books, balances: { ...less, [to]: (findOwn(less, to) ?? 0) + amount } };
}

/** Returns the ledger with a new entry. The updated `receipts` is that entry's receipt number. */
export function enter(books: Books, method: string, memo: string): Books {
  const receipt = books.receipts + 1;
  return {
    ...books,
    receipts: receipt,
    lastPage: [...books.lastPage, { receipt, method, memo }].slice(-PAGE),
  };
}

export type PutPayment = (
  books: Books,
  payment: Payment,
  memo: string,
) => { books: Books; reply: PutReply };

/** Returns the function that applies a call to the ledger. */
function createStep(method: Method, args: Plain, putPayment: PutPayment): Step {
  switch (method) {
    case 'balance': {
      const { account } = args as Args<'balance'>;
      return (books) => ({ books, value: { balance: balanceOf(books, account) } });
    }
    case 'deposit': {
      const { memo, account, amount } = args as Args<'deposit'>;
      return (books) => {
        const balance = balanceOf(books, account) + amount;
        const next = enter(
          { ...books, balances: { ...books.balances, [account]: balance } },
          method,
          memo,
        );
        return { books: next, value: { receipt: next.receipts, balance } };
      };
    }
    case 'transfer': {
      const { memo, from, to, amount } = args as Args<'transfer'>;
      return (books) => {
        const moved = move(books, from, to, amount);
        const next = enter(moved ?? books, method, memo);
        if (!moved)
          return { books: next, value: { status: 'declined', balance: balanceOf(books, from) } };
        return { books: next, value: { status: 'done', receipt: next.receipts } };
      };
    }
    case 'setOwner': {
      const { memo, account, owner } = args as Args<'setOwner'>;
      return (books) => {
        const next = enter(
          { ...books, owners: { ...books.owners, [account]: owner } },
          method,
          memo,
        );
        return { books: next, value: { previous: findOwn(books.owners, account) ?? null } };
      };
    }
    case 'putPayment': {
      const { memo, payment, from, to, amount } = args as Args<'putPayment'>;
      return (books) => {
        const { books: next, reply } = putPayment(books, { payment, from, to, amount }, memo);
        return { books: next, value: reply };
      };
    }
  }
}

const METHODS: readonly string[] = [
  'balance',
  'deposit',
  'transfer',
  'setOwner',
  'putPayment',
] satisfies Method[];

export type BankOptions = {
  readonly sleep: (ms: Millis) => Promise<void>;
  readonly putPayment: PutPayment;
  /** How long `begin` takes, in ms. */
  readonly think: Millis;
  /**
   * Called after each step, with the call, the returned value and the new number of entries. If the
   * step pushed an old entry out of `lastPage`, `dropped` is that entry's memo.
   */
  readonly stepped?: (memo: string, value: Plain, receipts: number, dropped?: string) => void;
};

/** Creates the bank service. It is stateless: all of the bank's data is in the ledger. */
export function createBank({ sleep, putPayment, think, stepped }: BankOptions): Service {
  return {
    initial: emptyBooks,
    offers: (method) => METHODS.includes(method),
    async begin(method, args) {
      const step = createStep(method as Method, args, putPayment);
      const { memo } = args as { memo: string };
      if (think > 0) await sleep(think);
      return (books) => {
        const result = step(books);
        const { receipts } = result.books;
        const dropped = receipts > books.receipts ? books.lastPage.at(-PAGE)?.memo : undefined;
        stepped?.(memo, result.value, receipts, dropped);
        return result;
      };
    },
  };
}
