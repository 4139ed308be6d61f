import type { NodeId } from '#harness';
import { defineScenario, drawNames, type BankStory } from '#kit/lab1';
import { AWKWARD_KEYS, OVER_256, repeatInBatches, splitTexts } from '#kit/wide';

type Payment = { payment: string; from: string; to: string; amount: number };

const pay = (story: BankStory, node: NodeId, payment: Payment) =>
  story.call(node, 'putPayment', payment);

async function maybeCrash(story: BankStory): Promise<void> {
  const { dice } = story;
  if (dice.chance(0.5)) story.nemesis.crash('bank', { for: dice.between(30, 300) });
  story.world.declareCalm();
  await story.sleep(dice.between(0, 100));
}

/** The user can't tell whether a payment that returns `unknown` has moved the money. */
async function payWithoutReply(story: BankStory, rent: Payment): Promise<void> {
  const { nemesis } = story;
  story.note('A user pays the rent, but gets no reply before the deadline.');
  const memo = story.nextMemo();
  const lost = nemesis.drop({ from: 'bank', where: story.matchCalls(memo) });
  const first = await story.call('c1', 'putPayment', { memo, ...rent }, { within: 4500 });
  story.witness('unknown', first.status === 'unknown' && story.isExecuted(memo));
  lost.lift();
  await maybeCrash(story);
}

/** Neither a repeat nor a different payment with the same ID may move money again. */
async function repeatPayment(
  story: BankStory,
  rent: Payment,
  others: readonly Partial<Payment>[],
): Promise<void> {
  const { dice } = story;
  story.note('Some calls repeat the payment, and others reuse its ID with different details.');
  for (const change of [{}, dice.pick(others), {}, ...others]) {
    const outcome = await pay(story, dice.pick(['c1', 'c2']), { ...rent, ...change });
    story.witness('twice', outcome.status === 'ok');
    await maybeCrash(story);
  }
}

/** A declined payment is repeated once the account can cover it. */
async function repeatDeclinedPayment(story: BankStory): Promise<void> {
  const { dice } = story;
  story.note('A payment is declined for insufficient funds, and repeated after a deposit.');
  // These names are valid, but clash with inherited properties if used as plain object keys.
  const [payment = '', from = ''] = dice.shuffled(['constructor', 'toString', 'valueOf']);
  const bill = { payment, from, to: 'bob', amount: dice.integer(20, 40) };
  await pay(story, 'c2', bill);
  await maybeCrash(story);
  await story.deposit('c1', 2 * bill.amount, { account: from });
  await pay(story, 'c2', bill);
  await maybeCrash(story);
  await pay(story, 'c2', bill);
}

/**
 * Submits payments with unusual IDs, then submits each ID again after the original entry has
 * dropped out of the ledger's `lastPage`.
 */
async function payUnderAllNames(story: BankStory): Promise<void> {
  story.note('Payments with unusual IDs are submitted, and later resubmitted.');
  const { dice } = story;
  const payments = drawNames(dice, AWKWARD_KEYS.length - 1).map((payment, i) => {
    // Catches a server that compares payments by joining their fields: for example, the account
    // pairs ('a', 'b,c') and ('a,b', 'c') both become 'a,b,c'.
    const separator = ['', ' ', ',', ':', '|', '-', '/'][i % 7];
    const first = { payment, from: 'a', to: `b${separator}c`, amount: i % 3 };
    const changes = [
      { from: `a${separator}b`, to: 'c' },
      { from: first.to, to: 'a' },
      { from: 'A' },
    ];
    if (i < 7) return [first, { ...first, ...changes[0] }] as const;
    const own = dice.chance(0.15) ? { ...first, to: 'a' } : first;
    return [own, dice.chance(0.5) ? own : { ...own, ...dice.pick(changes) }] as const;
  });
  await story.deposit('c1', 1000, { account: 'a' });
  for (const [first] of payments) await story.call('c1', 'putPayment', first);
  for (const [, second] of payments) await story.call('c2', 'putPayment', second);
}

/** Catches a server that compares payments by joining their fields with any separator. */
async function payBetweenSplitNames(story: BankStory): Promise<void> {
  story.note('Each ID is used for two payments whose fields look equal when concatenated.');
  const pairs = [
    ...splitTexts().map((pair) => pair.map(([from, to]) => ({ from, to, amount: 0 }))),
    [
      { from: 'alice', to: 'b1', amount: 0 },
      { from: 'alice', to: 'b', amount: 10 },
    ],
  ];
  for (const [i, pair] of pairs.entries())
    for (const fields of pair)
      await story.call('c1', 'putPayment', { payment: `s${i}`, ...fields });
}

/** Catches a server that remembers only a fixed number of payments. */
async function payHundredsOfTimes(story: BankStory): Promise<void> {
  story.note(`${OVER_256} payments are made. The first few and the last are then resubmitted.`);
  const put = (i: number) =>
    story.call('c1', 'putPayment', { payment: `p${i}`, from: 'a', to: 'b', amount: 1 });
  await story.deposit('c1', 2 * OVER_256, { account: 'a' });
  await repeatInBatches(OVER_256, 8, put);
  await repeatInBatches(8, 1, put);
  await put(OVER_256 - 1);
}

const CASES = {
  unusualIds: { seeds: [2], every: 4, name: 'payments have unusual IDs' },
  similarFields: { seeds: [3], every: 10, name: 'two payments look equal when joined' },
  manyPayments: { seeds: [4], every: 10, name: 'an ID is repeated after 260 payments' },
};

export default defineScenario({
  steps: ['C3'],
  points: 5,
  title: 'a repeated payment ID moves the money only once, and gets the right result.',
  note: '05-exactly-once#put-with-an-id',
  cites: 'Helland 2012; RFC 9110 §9.2.2',
  shape: 'story',
  cases: CASES,
  witnesses: {
    twice: 'two calls with the same payment ID were executed',
    unknown: 'the first call for a payment returned unknown',
  },
  async run(story) {
    const { nemesis, dice } = story;
    const amount = dice.integer(20, 40);
    const rent = { payment: 'rent', from: 'alice', to: 'bob', amount };
    const others = [{ to: 'carol' }, { from: 'carol' }, { amount: amount + dice.integer(1, 9) }];
    story.addBank({ think: dice.integer(0, 20) });
    story.addClients(['c1', 'c2']);
    // A repeated payment must return `paid` even if the account couldn't cover it again.
    await story.deposit('c1', dice.pick([amount, 100]));
    await story.deposit('c2', 100, { account: 'carol' });

    await payWithoutReply(story, rent);
    await repeatPayment(story, rent, others);
    await repeatDeclinedPayment(story);
    nemesis.endAllFaults();
    if (story.isCase(CASES.unusualIds)) await payUnderAllNames(story);
    if (story.isCase(CASES.similarFields)) await payBetweenSplitNames(story);
    if (story.isCase(CASES.manyPayments)) await payHundredsOfTimes(story);
  },
});
