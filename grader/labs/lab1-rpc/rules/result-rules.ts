/** Checks that a server runs each call on its current ledger, not on a stale or partial copy. */
import type { EventOf, NodeId, Plain } from '#harness';
import type { Args, Books } from '../../../../labs/lab1-rpc/types.ts';
import { isChecked } from '../../../kit/monitor.ts';
import { RulesWithFacts } from '../../../kit/rules.ts';
import { cite, findOwn, isDeepEqual, isFields, toText } from '../../../kit/values.ts';
import { formatName } from '../story/format-name.ts';
import { citeCall, describeCall, type Call } from './calls.ts';
import type { LedgerEntry, SavedBooks } from './ledger.ts';
import type { RuleContext } from './rule-texts.ts';
import type { RunFacts } from './run-facts.ts';
import type { RunWatcher } from './run-watcher.ts';
import { citeEntry } from './server-rules.ts';

const RULES = ['results-match-ledger'] as const;
type Context = RuleContext<typeof RULES>;

export const resultRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher {
  if (!isChecked(context, 'results-match-ledger')) return {};
  const rules = new ResultRules(context, facts);
  return {
    onCall: (call) => rules.recordStart(call),
    onSettled: (call, event) => rules.checkEnd(call, event),
    onOutcomeReported: (call, event) => rules.checkEnd(call, event),
    onBooksSaved: (saved) => rules.checkSave(saved),
  };
}

class ResultRules extends RulesWithFacts<Context, RunFacts> {
  /** For each server: the newest entry whose call has returned `ok`. */
  readonly #acknowledged = new Map<NodeId, LedgerEntry>();
  /** Maps each read to the last write acknowledged before it began. The read must reflect it. */
  readonly #mustInclude = new Map<Call, LedgerEntry | undefined>();
  readonly #saves: (Pick<Books, 'receipts' | 'balances'> & { readonly node: NodeId })[] = [];

  recordStart(call: Call): void {
    if (call.method === 'balance') this.#mustInclude.set(call, this.#acknowledged.get(call.to));
  }

  checkEnd(call: Call, { value: outcome }: EventOf<'return'>): void {
    if (!isFields(outcome) || outcome['status'] !== 'ok') return;
    if (call.method === 'balance') return this.#checkRead(call, outcome['value']);
    const entry = this.facts.server(call.to).byMemo.get(call.memo)?.[0];
    if (entry && entry.receipt > (this.#acknowledged.get(call.to)?.receipt ?? 0))
      this.#acknowledged.set(call.to, entry);
  }

  /**
   * Reports a stale read. A read is allowed to miss a concurrent write, or a write that wouldn't
   * change its result.
   */
  #checkRead(call: Call, value: Plain | undefined): void {
    const entry = this.#mustInclude.get(call);
    const steps = this.facts.server(call.to).steps.get(call.memo);
    const step = steps?.findLast((one) => isDeepEqual(one.value, value));
    if (!entry || !step || step.receipts >= entry.receipt) return;
    const { account } = call.args as Args<'balance'>;
    const allowed = this.#saves
      .filter(({ node, receipts }) => node === call.to && receipts >= entry.receipt)
      .map(({ balances }) => findOwn(balances, account) ?? 0);
    if (allowed.some((balance) => isDeepEqual({ balance }, value))) return;
    const text =
      `${call.to} answered ${describeCall(call)} with ${toText(value)}, but account ` +
      `${formatName(account)} has ${allowed.at(-1)}. The result must reflect entry ` +
      `${entry.receipt}, whose call had returned before the read began.`;
    this.report('results-match-ledger', call.to, text, [
      citeEntry(entry),
      citeCall(call),
      cite(step.event, `executes ${call.memo} on an outdated ledger`),
    ]);
  }

  /** Checks the results of `setOwner`. Other rules cover balances and payments. */
  checkSave({ server, after, newEntries, growthError }: SavedBooks): void {
    if (!after || growthError) return;
    const { node } = server;
    this.#saves.push({ node, receipts: after.receipts, balances: after.balances });
    for (const entry of newEntries) {
      if (entry.method !== 'setOwner' || entry.value === undefined) continue;
      const steps = server.stepsOf(entry);
      const step = steps.at(-1);
      if (!step || steps.some(({ value }) => isDeepEqual(value, entry.value))) continue;
      const text =
        `${node} executed setOwner ${entry.memo} with the result ${toText(step.value)}, but ` +
        `according to the earlier ledger entries it should be ${toText(entry.value)}.`;
      this.report('results-match-ledger', node, text, [
        cite(step.event, `executes ${entry.memo}, which returns ${toText(step.value)}`),
        citeEntry(entry),
      ]);
    }
  }
}
