/** Checks the bank's ledger (the `books` cell) each time a save becomes durable. */
import type { EventOf } from '#harness';
import type { Books } from '../../../../labs/lab1-rpc/types.ts';
import type { RuleContext } from './rule-texts.ts';
import { citeCall, citeRequest, describeCall, type Call, type Request } from './calls.ts';
import type { RunWatcher } from './run-watcher.ts';
import { sumBalances, type BankLedger, type LedgerEntry, type SavedBooks } from './ledger.ts';
import { citeEntry, keepEnds } from './server-rules.ts';
import { cite, isDeepEqual, toText } from '../../../kit/values.ts';
import { describeDifference } from '../../../kit/differences.ts';
import { Rules } from '../../../kit/rules.ts';

const RULES = [
  'books-only-grow',
  'at-most-once',
  'nothing-invented',
  'money-is-conserved',
] as const;
type Context = RuleContext<typeof RULES>;

export const booksRules = { rules: RULES, watch };

function watch(context: Context): RunWatcher {
  const rules = new BooksRules(context);
  return { onBooksSaved: (saved) => rules.checkSave(saved) };
}

class BooksRules extends Rules<Context> {
  checkSave(saved: SavedBooks): void {
    const { server, newEntries, growthError } = saved;
    if (growthError) this.#reportBrokenGrowth(saved, growthError);
    for (const entry of newEntries) {
      this.#checkOnce(server, entry);
      this.#checkRequested(server, entry);
    }
    this.#checkBalances(saved);
    this.#checkMoney(saved);
  }

  // ---- books-only-grow ----

  #reportBrokenGrowth({ event, server, before, after }: SavedBooks, broken: string): void {
    const { node } = server;
    const text = `${node} saved a ledger that doesn't extend the one on its disk. ${broken}`;
    this.report('books-only-grow', node, text, [
      cite(
        event,
        `saves a ledger with ${describeLastEntry(after)}, ` +
          `replacing one with ${describeLastEntry(before)}`,
      ),
    ]);
  }

  // ---- at-most-once ----

  #checkOnce(server: BankLedger, entry: LedgerEntry): void {
    const first = server.byMemo.get(entry.memo)?.[0];
    if (!first || first === entry) return;
    const { node } = server;
    const call = server.callOf(entry.memo);
    const name = call ? describeCall(call) : `${entry.method} ${entry.memo}`;
    const text =
      `${node} made two entries for one call: ${name}, receipts ${first.receipt} ` +
      `and ${entry.receipt}.`;
    const arrivals = call?.requestArrivals ?? [];
    const causes = server.findCauses(entry, arrivals.slice(1));
    const sent =
      call && causes[0] && causes.length === 1 ? findRequest(call, causes[0]) : undefined;
    const events = [
      citeEntry(first),
      ...(sent ? [citeRequest(sent)] : []),
      ...keepEnds(causes).map((one) =>
        cite(one, `receives request number ${arrivals.indexOf(one) + 1} for this call`),
      ),
      citeEntry(entry),
    ];
    this.report(
      'at-most-once',
      node,
      text,
      events.toSorted((a, b) => a.at - b.at),
    );
  }

  // ---- nothing-invented ----

  #checkRequested(server: BankLedger, entry: LedgerEntry): void {
    const { node } = server;
    const call = server.callOf(entry.memo);
    const invented = (what: string): void => {
      const text = `${node} executed ${entry.method} ${entry.memo}, but ${what}.`;
      this.report('nothing-invented', node, text, [citeEntry(entry)]);
    };
    if (!call) invented('no application made that call');
    else if (call.method !== entry.method) invented(`the application's call was a ${call.method}`);
    else if (call.to !== node) invented(`that call was meant for ${call.to}`);
  }

  /** Checks that the saved balances match the result of replaying the application's calls. */
  #checkBalances({ event, server, newEntries, balanceError }: SavedBooks): void {
    const last = newEntries.at(-1);
    if (
      !balanceError ||
      newEntries.some(hasUnknownValue) ||
      newEntries.some(({ method }) => method === 'putPayment')
    )
      return;
    const { node } = server;
    const what = last
      ? `executed ${last.method} ${last.memo}, but the effect isn't what the application asked for`
      : 'changed its accounts without adding a ledger entry';
    const call = last && server.callOf(last.memo);
    const asked = call && citeCall(call);
    const found = cite(event, `saves the ledger. ${balanceError}`);
    const sent = call?.last;
    if (asked && sent && !isDeepEqual(sent.args, call.args)) {
      const text =
        `${call.node} changed the arguments of ${call.method} ${call.memo}. It sent ${node} ` +
        `${toText(sent.args)}: ${describeDifference('args', call.args, sent.args)}.`;

      return this.report('nothing-invented', call.node, text, [asked, citeRequest(sent), found]);
    }
    this.report('nothing-invented', node, `${node} ${what}. ${balanceError}`, [
      ...(asked ? [asked] : []),
      found,
    ]);
  }

  // ---- money-is-conserved ----

  #checkMoney({ event, server, before, after, newEntries, growthError }: SavedBooks): void {
    if (!after) return;
    const sum = sumBalances(after);
    const { depositTotal, node } = server;
    // Use the new sum as the baseline, so that later saves don't report the same mismatch again.
    server.depositTotal = sum;
    if (growthError || Math.abs(sum - depositTotal) < 1e-6 || newEntries.some(hasUnknownValue))
      return;
    const last = newEntries.at(-1);
    const text = `The balances of ${node} add up to ${sum}, but ${depositTotal} was deposited.`;
    const had = before
      ? Object.values(before.balances).reduce((all, balance) => all + balance, 0)
      : 0;
    this.report('money-is-conserved', node, text, [
      ...(last ? [citeEntry(last)] : []),
      cite(event, `saves balances whose sum changes from ${had} to ${sum}`),
    ]);
  }
}

/**
 * Returns the request that a `deliver` event delivered. Injected duplicates have new message IDs,
 * so we can trace one to its original only if the call has had exactly one request so far.
 */
function findRequest({ requests }: Call, { id, at }: EventOf<'deliver'>): Request | undefined {
  const earlier = [...requests.values()].filter((one) => one.at <= at);
  return requests.get(id) ?? (earlier.length === 1 ? earlier[0] : undefined);
}

/** An entry that matches no call has no expected value. `nothing-invented` reports it. */
const hasUnknownValue = ({ value }: LedgerEntry): boolean => value === undefined;

function describeLastEntry(books: Books | undefined): string {
  const last = books?.lastPage.at(-1);
  return last ? `last entry ${last.receipt} (${last.method} ${last.memo})` : 'no entries';
}
