/** Checks that a server's replies are correct, and that every call is eventually answered. */
import type { EventOf, Millis, Plain } from '#harness';
import type { RuleContext } from './rule-texts.ts';
import { citeCall, citeRequest, describeCall, type Call } from './calls.ts';
import type { SentReply, RunWatcher } from './run-watcher.ts';
import type { BankLedger, LedgerEntry, SavedBooks } from './ledger.ts';
import type { DeadlineChecks } from './deadlines.ts';
import type { RunFacts } from './run-facts.ts';
import { explainIfAlike } from '../../../kit/differences.ts';
import { cite, formatMs, proof, isDeepEqual, toText, isFields } from '../../../kit/values.ts';
import type { Evidence } from '../../../kit/monitor.ts';
import { Rules } from '../../../kit/rules.ts';
import { addsLedgerEntry } from './wire.ts';

const RULES = [
  'answers-eventually',
  'correct-result',
  'saves-before-replying',
  'same-result',
  'refused-is-final',
] as const;
type Context = RuleContext<typeof RULES>;

export const serverRules = { rules: RULES, watch };

function watch(context: Context, { deadlines }: RunFacts): RunWatcher {
  const rules = new ServerRules(context);
  return {
    onReplySent: (reply) => rules.checkReply(reply),
    onBooksSaved: (saved) => rules.checkSave(saved),
    onCall: (call) => expectAnswer(call, deadlines, context),
  };
}

function expectAnswer(call: Call, deadlines: DeadlineChecks, context: Context): void {
  if (call.intent) return;
  const reportMissed = (since: Millis): void => reportUnanswered(call, since, context);
  deadlines.add({
    since: call.at,
    nodes: [call.node, call.to],
    isMet: () => call.isOver,
    reportMissed,
  });
}

/**
 * Reports a call that wasn't answered in time. Blames the server if it received a request and
 * hasn't replied, and otherwise blames the client.
 */
function reportUnanswered(call: Call, since: Millis, context: Context): void {
  const { to, node, memo, lastReplySent } = call;
  const came = call.requestArrivals.filter(({ at }) => at >= since);
  const last = came.at(-1);
  const received = call.receivedReplies.find(({ isGenuine }) => isGenuine);
  const isAnswered = received !== undefined || (lastReplySent?.at ?? -Infinity) > since;
  const waited = formatMs(context.now() - since);
  const text = `${describeCall(call)} is still pending after ${waited} of calm.`;
  const report = (blamed: string, why: string, rows: Evidence[]): void =>
    context.report('answers-eventually', blamed, `${text} ${why}`, [
      citeCall(call),
      ...rows.toSorted((a, b) => a.at - b.at),
      proof(context.now(), node, `${memo} is still pending`),
    ]);
  const replied = lastReplySent ? [cite(lastReplySent, `sends its last reply to ${memo}`)] : [];
  if (last && !isAnswered) {
    const request = call.requests.get(last.id) ?? call.last;
    const extra = request?.extra === undefined ? '' : ` and extra ${toText(request.extra)}`;
    const arrival = cite(last, `receives ${memo} with ID ${request?.id}${extra}`);
    return report(to, describeIgnored(call, since).trim(), [...replied, arrival]);
  }
  const sent = call.last ? [citeRequest(call.last)] : [];
  if (received)
    return report(node, `Its reply has reached ${node}.`, [
      ...sent,
      cite(received.event, `receives a reply with ID ${received.id}`),
    ]);
  if (isAnswered)
    return report(node, `${to} has replied, but no reply has reached ${node} yet.`, [
      ...sent,
      ...replied,
    ]);
  report(node, `In that time, no request for it reached ${to}.`, sent);
}

/** Describes the requests that the server has ignored since a given time, or returns ''. */
export function describeIgnored(
  { to, requestArrivals, lastReplySent }: Call,
  since: Millis,
): string {
  const { length } = requestArrivals.filter(({ at }) => at >= since);
  if (length === 0 || (lastReplySent && lastReplySent.at > since)) return '';
  const requests = length === 1 ? '1 request' : `${length} requests`;
  return ` In that time, ${to} received ${requests} for it and didn't reply.`;
}

/** A reply no longer matters once its call has ended or has received an earlier reply. */
const isAwaited = (call: Call): boolean => !call.isOver && call.receivedReplies.length === 0;

type FirstReply = { readonly event: EventOf<'send'>; readonly value: Plain };

class ServerRules extends Rules<Context> {
  /** The first `ok` reply and the first refusal for each call, keyed by server and memo. */
  readonly #first = new Map<string, FirstReply>();
  readonly #refused = new Map<string, EventOf<'send'>>();

  /** Checks a reply. If several calls share its ID, it only has to be right for one of them. */
  checkReply(reply: SentReply): void {
    const { result, calls } = reply;
    const call = calls.at(-1);
    if (!call || !isFields(result)) return;
    if (result['status'] === 'refused') return this.#checkRefusal(reply, call);
    const value = result['value'] ?? null;
    if (!calls.some((one) => isExecutionResult(reply.server, one, value)))
      this.#reportWrongResult(reply, call, value);
    if (calls.every((one) => addsLedgerEntry(one.method) && !reply.server.hasEntry(one.memo)))
      this.#reportUnsavedReply(reply, call);
    if (calls.length === 1 && addsLedgerEntry(call.method))
      this.#checkSameResult(reply, call, value);
  }

  // ---- correct-result ----

  #reportWrongResult(reply: SentReply, call: Call, value: Plain): void {
    const { server } = reply;
    const { node } = server;
    const entry = server.byMemo.get(call.memo)?.[0];
    const steps = entry ? server.stepsOf(entry) : (server.steps.get(call.memo) ?? []);
    const last = steps.at(-1);
    const isLost = !entry && addsLedgerEntry(call.method) && last && last.life < reply.life;
    const step = isLost ? undefined : last;
    const returned = step
      ? `executing it returned ${toText(step.value)}`
      : `${node} hasn't executed the call${isLost ? ' since its restart' : ''}`;
    const text =
      `${node} replied to ${describeCall(call)} with ${toText(value)}, but ${returned}.` +
      (step ? explainIfAlike('result', step.value, value) : '');
    this.report('correct-result', node, text, [
      ...(step
        ? [cite(step.event, `executes ${call.memo}, which returns ${toText(step.value)}`)]
        : []),
      ...(entry ? [citeEntry(entry)] : []),
      citeReply(reply, value),
    ]);
  }

  // ---- saves-before-replying ----

  #reportUnsavedReply({ event, server, life, to }: SentReply, call: Call): void {
    const { node } = server;
    const step = server.steps.get(call.memo)?.at(-1);
    const { length } = server.entries;
    const why = !step
      ? `${node} hasn't executed the call.`
      : step.life < life
        ? `${node} executed the call before its restart, and the entry was lost.`
        : step.receipts === length
          ? `The call ran, but ${node}'s ledger has ${length} entries, the same number as on disk.`
          : 'A crash now would lose the call.';
    const text =
      `${node} replied ok to ${describeCall(call)} with no ledger entry for it on disk. ` + why;
    this.report('saves-before-replying', node, text, [
      ...(step ? [cite(step.event, `executes ${call.method} ${call.memo} in memory`)] : []),
      cite(event, `replies ok to ${to} with no entry for ${call.memo} on disk`),
    ]);
  }

  // ---- same-result ----

  #checkSameResult(reply: SentReply, call: Call, value: Plain): void {
    const { node } = reply.server;
    const key = `${node} ${call.memo}`;
    const first = this.#first.get(key);
    if (!first) {
      this.#first.set(key, { event: reply.event, value });
    } else if (!isDeepEqual(first.value, value)) {
      const text =
        `${node} sent two different results for ${describeCall(call)}: first ` +
        `${toText(first.value)}, then ${toText(value)}.` +
        explainIfAlike('result', first.value, value);
      this.report('same-result', node, text, [
        cite(first.event, `replies to ${call.memo} with ${toText(first.value)}`),
        citeReply(reply, value),
      ]);
    }
  }

  // ---- refused-is-final ----

  #checkRefusal({ event, server, calls }: SentReply, call: Call): void {
    if (calls.length > 1) return;
    const { node } = server;
    const entry = server.byMemo.get(call.memo)?.[0];
    if (entry)
      this.#reportExecutedRefusal(node, call, [
        citeEntry(entry),
        cite(event, `refuses ${call.memo}`),
      ]);
    else if (isAwaited(call) && (addsLedgerEntry(call.method) || call.method === 'balance')) {
      const text =
        `${node} refused ${describeCall(call)} with no-such-method, although the bank offers ` +
        `${call.method} and the call is still pending.`;
      this.report('correct-result', node, text, [cite(event, `refuses ${call.memo}`)]);
    }
    const key = `${node} ${call.memo}`;
    if (!this.#refused.has(key)) this.#refused.set(key, event);
  }

  checkSave({ server, newEntries }: SavedBooks): void {
    if (this.#refused.size === 0) return;
    for (const entry of newEntries) {
      const refusal = this.#refused.get(`${server.node} ${entry.memo}`);
      const call = refusal && server.callOf(entry.memo);
      if (!refusal || !call) continue;
      this.#reportExecutedRefusal(server.node, call, [
        cite(refusal, `refuses ${call.memo}`),
        citeEntry(entry),
      ]);
    }
  }

  #reportExecutedRefusal(node: string, call: Call, events: readonly Evidence[]): void {
    const text = `${node} both refused and executed ${describeCall(call)}.`;
    this.report('refused-is-final', node, text, events);
  }
}

/**
 * Whether executing this call produced `value`. If the call has a ledger entry, only the execution
 * that made the entry counts.
 */
export function isExecutionResult(server: BankLedger, { memo }: Call, value: Plain): boolean {
  const entries = server.byMemo.get(memo);
  const steps = entries?.length
    ? entries.flatMap((entry) => server.stepsOf(entry))
    : server.steps.get(memo);
  return steps?.some((step) => isDeepEqual(step.value, value)) ?? false;
}

/** Keeps only the first two items and the last, so that a list of possible causes stays short. */
export const keepEnds = <T>(all: readonly T[]): T[] =>
  all.filter((_, i) => i < 2 || i === all.length - 1);

export const citeEntry = ({ event, receipt, method, memo }: LedgerEntry, remark = ''): Evidence =>
  cite(event, `saves ledger entry ${receipt}: ${method} ${memo}${remark}`);

const citeReply = ({ event, to, id }: SentReply, value: Plain): Evidence =>
  cite(event, `sends ${to} a reply with ID ${id}: ok ${toText(value)}`);
