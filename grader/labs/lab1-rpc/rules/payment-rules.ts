/** Checks that `putPayment` is idempotent: calls that share a payment ID move money only once. */
import type { Plain } from '#harness';
import type { RuleContext } from './rule-texts.ts';
import type { RunWatcher } from './run-watcher.ts';
import {
  findChangedPayment,
  type BankLedger,
  type LedgerEntry,
  type SavedBooks,
} from './ledger.ts';
import { formatName } from '../story/format-name.ts';
import { citeEntry } from './server-rules.ts';
import { explainIfAlike } from '../../../kit/differences.ts';
import { cite, findOwn, isDeepEqual, toText, isFields } from '../../../kit/values.ts';

const RULES = ['paid-once', 'put-is-idempotent'] as const;
type Context = RuleContext<typeof RULES>;

export const paymentRules = { rules: RULES, watch };

function watch(context: Context): RunWatcher {
  return {
    onBooksSaved: (saved) => {
      if (saved.growthError) return;
      checkPaidOnce(saved, context);
      for (const entry of saved.newEntries)
        if (entry.method === 'putPayment') checkPutResult(saved, entry, context);
    },
  };
}

function checkPaidOnce(saved: SavedBooks, context: Context): void {
  const { event, server, before, after, newEntries, balanceError } = saved;
  const { node } = server;
  const again = newEntries.find(({ paidBefore }) => paidBefore !== undefined);
  if (balanceError && again?.paidBefore !== undefined) {
    const first = server.entries[again.paidBefore - 1];
    const receipts = `receipts ${again.paidBefore} and ${again.receipt}`;
    const text =
      `${node} moved money twice for one payment: ${describePayment(saved, again)}, ` +
      `${receipts}. ${balanceError}`;
    return context.report('paid-once', node, text, [
      ...(first ? [citeEntry(first)] : []),
      citeEntry(again),
    ]);
  }
  const changed = findChangedPayment(saved);
  if (changed === undefined) return;
  const now = findOwn(after?.payments, changed);
  const name = formatName(changed);
  const old = findOwn(before?.payments, changed);
  const text =
    `${node} changed its record of payment ${name}, which it had already paid.` +
    (old && now ? explainIfAlike('record', old, now) : '');
  const was = toText(old);
  const change = now ? `replaces ${was} with ${toText(now)}` : `deletes ${was}`;
  context.report('paid-once', node, text, [cite(event, `saves a ledger that ${change}`)]);
}

/** Checks that a `putPayment` call returned the right result, given the payments before it. */
function checkPutResult(
  { server, balanceError, newEntries }: SavedBooks,
  entry: LedgerEntry,
  context: Context,
): void {
  const { node } = server;
  const steps = server.stepsOf(entry);
  const returned = steps.at(-1)?.value;
  const right = steps.length === 0 || steps.some(({ value }) => isDeepEqual(value, entry.value));
  if (entry.value === undefined || (right && !balanceError)) return;
  // If the payment was made twice, leave it to `paid-once` to report.
  if (right && newEntries.some(({ paidBefore }) => paidBefore !== undefined)) return;
  const first = entry.paidBefore === undefined ? undefined : server.entries[entry.paidBefore - 1];
  const did = right
    ? `${node} returned that, but the balances are wrong. ${balanceError}`
    : `${node} returned ${describeAnswer(returned, entry.value)}.`;
  const text =
    `${explainPut(server, entry)} The correct result is ${describeAnswer(entry.value)}; ` +
    `${did}`;
  context.report('put-is-idempotent', node, text, [
    ...(first ? [citeEntry(first)] : []),
    // A resubmission gets an entry too, which could be mistaken for a second transfer.
    citeEntry(entry, first && !balanceError ? ', and moves no money' : ''),
  ]);
}

/** Describes a submitted payment. If its ID was already paid, also lists the fields that differ. */
function explainPut(server: BankLedger, { memo, paidBefore }: LedgerEntry): string {
  const args = callArguments(server, memo);
  const id = formatName(String(args['payment']));
  const paid = paidBefore === undefined ? undefined : server.paid.get(String(args['payment']));
  if (!paid) return `${memo} submits ${id}.`;
  const other = (['amount', 'from', 'to'] as const).filter((name) => args[name] !== paid[name]);
  if (other.length === 0) return `${memo} resubmits ${id} with the same details.`;
  const say = (from: { readonly [name: string]: unknown }): string =>
    other
      .map((name) =>
        name === 'amount'
          ? `with ${String(from[name])}`
          : `${name} ${formatName(String(from[name]))}`,
      )
      .join(' ');
  return `${memo} resubmits ${id} ${say(args)}; ${id} was paid ${say(paid)}.`;
}

/** Formats a `putPayment` result. If the status itself is wrong, omits the other fields. */
function describeAnswer(value: Plain | undefined, right?: Plain): string {
  if (!isFields(value) || typeof value['status'] !== 'string') return toText(value);
  const { status, ...rest } = value;
  if (isFields(right) && right['status'] !== status) return status;
  const more = Object.entries(rest).map(([name, one]) => `${name} ${toText(one)}`);
  return more.length > 0 ? `${status} with ${more.join(', ')}` : status;
}

const callArguments = (server: BankLedger, memo: string): { readonly [name: string]: unknown } =>
  (server.callOf(memo)?.args ?? {}) as { readonly [name: string]: unknown };

function describePayment({ server }: Pick<SavedBooks, 'server'>, { memo }: LedgerEntry): string {
  return `${formatName(String(callArguments(server, memo)['payment']))} (${memo})`;
}
