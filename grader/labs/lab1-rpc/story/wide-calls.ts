/** Generates calls of every kind that the contract allows, with edge-case names and amounts. */
import type { Dice } from '#harness';
import type { Args, Method, Payment } from '../../../../labs/lab1-rpc/types.ts';
import type { Story } from '../../../kit/story.ts';
import { drawKeys, drawText, seedNumber } from '../../../kit/wide/index.ts';

export type DrawnCall = { readonly method: Method; readonly args: Omit<Args<Method>, 'memo'> };

/** The contract allows any name but `__proto__` for accounts, payments and intents. */
const NAMES = { isAllowed: (name: string): boolean => name !== '__proto__' };
const UNKNOWN_METHODS = ['closeAccount', 'constructor', 'Deposit', ''];

export const drawNames = (dice: Dice, count: number): string[] => drawKeys(dice, count, NAMES);

export const isOffered = (method: string): boolean => !UNKNOWN_METHODS.includes(method);

/**
 * Returns a write's method and arguments, for `story.call('c1', ...drawWrite(story, memo))`.
 * Successive seeds get a deposit, a transfer (which may be declined) and a change of owner.
 */
export function drawWrite(story: Story, memo: string): [Method, Args<Method>] {
  const amount = story.dice.integer(1, 50);
  const kind = seedNumber(story) % 3;
  if (kind === 1) return ['deposit', { memo, account: 'alice', amount }];
  if (kind === 0) return ['setOwner', { memo, account: 'alice', owner: memo }];
  return ['transfer', { memo, from: 'alice', to: 'bob', amount: story.dice.pick([0, amount]) }];
}

/**
 * Returns a generator of random calls on three accounts. `payments` adds `putPayment` calls, many
 * of which reuse a payment ID.
 */
export function createCallDrawer(story: Story, { payments = false } = {}): () => DrawnCall {
  const { dice } = story;
  const awkward = drawNames(dice, 3);
  // Most bugs show up on the first seed, and ordinary names make that report easier to read.
  const accounts = seedNumber(story) === 1 ? ['alice', 'bob', 'carol'] : awkward;
  const account = (): string => dice.pick(accounts);
  const amount = (): number => (dice.chance(0.1) ? 0 : dice.integer(1, 30));
  const ids = payments ? drawNames(dice, 8) : [];
  const earlier: Payment[] = [];
  const drawPayment = (): Payment => {
    const fresh = { payment: dice.pick(ids), from: account(), to: account(), amount: amount() };
    const old = earlier.length > 0 && dice.chance(0.6) ? dice.pick(earlier) : fresh;
    const field = dice.pick(['payment', 'from', 'to', 'amount'] as const);
    const payment = dice.chance(0.4) ? { ...old, [field]: fresh[field] } : old;
    earlier.push(payment);
    return payment;
  };
  const deposit = () => ['deposit', { account: account(), amount: amount() * 3 }] as const;
  const put = () => ['putPayment', drawPayment()] as const;
  const kinds: readonly (() => readonly [string, object])[] = [
    deposit,
    deposit,
    deposit,
    () => ['transfer', { from: account(), to: account(), amount: amount() }],
    () => ['setOwner', { account: account(), owner: drawText(dice, { maxLength: 2000 }) }],
    () => ['balance', { account: account() }],
    () => (dice.chance(0.5) ? deposit() : [dice.pick(UNKNOWN_METHODS), deposit()[1]]),
    ...(payments ? [put, put, put] : []),
  ];
  return () => {
    const [method, args] = dice.pick(kinds)();
    return { method: method as Method, args };
  };
}
