/** The rules for Part E: forged messages have no effect, and calls stay within a message budget. */
import { pack, type EventOf, type Millis } from '#harness';
import type { Evidence } from '../../../kit/monitor.ts';
import type { RuleContext } from './rule-texts.ts';
import { citeRequest, citeReturn, describeCall, type Call } from './calls.ts';
import type { RunWatcher } from './run-watcher.ts';
import type { LedgerEntry, SavedBooks } from './ledger.ts';
import { citeEntry, isExecutionResult, keepEnds } from './server-rules.ts';
import type { RunFacts } from './run-facts.ts';
import { cite, proof, isDeepEqual, toText, isFields } from '../../../kit/values.ts';

const RULES = ['ignores-forgeries', 'few-messages-and-bytes'] as const;
type Context = RuleContext<typeof RULES>;

export const middlemanRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher[] {
  return [watchForgeries(context, facts), watchCallBudget(context)];
}

function watchForgeries(context: Context, facts: RunFacts): RunWatcher {
  return {
    onSettled: (call, event) => {
      checkForgedReply(call, event, context);
      checkAnswerToForgery(facts, call, event, context);
    },
    onOutcomeReported: (call, event) => checkForgedReply(call, event, context),
    onBooksSaved: (saved) => {
      for (const entry of saved.newEntries) {
        checkForgedRequest(facts, saved, entry, context);
        const call = facts.calls.get(entry.memo);
        if (call) checkCallerHasKey(call, entry, context);
        if (call?.settled) checkAnswerToForgery(facts, call, call.settled, context);
      }
    },
  };
}

function checkForgedReply(call: Call, end: EventOf<'return'>, { report }: Context): void {
  const outcome = end.value;
  const { status, value } = isFields(outcome) ? outcome : {};
  const fits = call.receivedReplies.filter(
    (one) => one.status === status && isDeepEqual(one.value, value),
  );
  const [first] = fits;
  if (!first || fits.some(({ isGenuine }) => isGenuine)) return;
  const text =
    `${describeCall(call)} returned ${toText(outcome)}, which came from a forged reply: ` +
    `${first.from} never sent it to ${call.node}.`;
  report('ignores-forgeries', call.node, text, [
    cite(
      first.event,
      `receives a forged reply with ID ${first.id}: ${first.status} ${toText(first.value)}`,
    ),
    citeReturn(call, end),
  ]);
}

/** Catches a call that returned the server's genuine reply to a forged request. */
function checkAnswerToForgery(
  { forgedRequests, servers }: RunFacts,
  call: Call,
  end: EventOf<'return'>,
  { report }: Context,
): void {
  const { at, value: outcome } = end;
  const forged = forgedRequests.get(`${call.to} ${call.memo}`);
  const server = servers.get(call.to);
  const { status, value = null } = isFields(outcome) ? outcome : {};
  if (!forged || !server || status !== 'ok') return;
  // Without a ledger entry, we can't tell what the call should have returned.
  if (!server.hasEntry(call.memo) || isExecutionResult(server, call, value)) return;
  const text =
    `${describeCall(call)} returned ${toText(outcome)}, which isn't the result of executing it. ` +
    `${call.to} received a forged request for this call.`;
  report('ignores-forgeries', call.to, text, [
    ...citeForgeries(
      forged.filter((one) => one.at <= at),
      call.memo,
    ),
    citeReturn(call, end),
  ]);
}

/**
 * Reports a ledger entry caused by a forged request. The trace doesn't say which request caused an
 * entry, so we suspect any forged request with the same memo. The entry is still accepted if it is
 * correct, isn't a duplicate, and a genuine request for it also arrived.
 */
function checkForgedRequest(
  facts: RunFacts,
  { server, balanceError }: SavedBooks,
  entry: LedgerEntry,
  { report }: Context,
): void {
  const { node } = server;
  const key = `${node} ${entry.memo}`;
  const forged = facts.forgedRequests.get(key);
  if (!forged) return;
  const call = server.callOf(entry.memo);
  const asked = call?.to === node && call.method === entry.method;
  const again = server.byMemo.get(entry.memo)?.[0] !== entry;
  if (asked && facts.genuineRequests.has(key) && !again && !balanceError) return;
  const causes = server.findCauses(entry, forged);
  const from = (causes[0] ?? forged[0])?.from;
  const text =
    `${node} executed ${entry.method} ${entry.memo} after receiving a forged ` +
    `request: ${from} never sent it to ${node}.${balanceError ? ` ${balanceError}` : ''}`;
  report('ignores-forgeries', node, text, [...citeForgeries(causes, entry.memo), citeEntry(entry)]);
}

/** Explains why the server should have dropped a call, if its client is one of the attackers. */
function describeMissingKey({ node, to }: Call, { options }: Context): string | undefined {
  if (node === options['impostor'])
    return (
      `${node} sealed the request with the wrong key. What does your seal depend on that an ` +
      'attacker cannot know?'
    );
  if (node === options['intruder'])
    return `${to} has no key for ${node}. Which key does your code use for an unknown sender?`;
  return undefined;
}

/** Catches a call that was executed although its client shares no key with the server. */
function checkCallerHasKey(call: Call, entry: LedgerEntry, context: Context): void {
  const reason = describeMissingKey(call, context);
  if (reason === undefined) return;
  const text = `${call.to} executed ${describeCall(call)}, although ${reason}`;
  const request = call.first ? [citeRequest(call.first)] : [];
  context.report('ignores-forgeries', call.to, text, [...request, citeEntry(entry)]);
}

const citeForgeries = (arrivals: readonly EventOf<'deliver'>[], memo: string): Evidence[] =>
  keepEnds(arrivals).map((one) =>
    cite(one, `receives a forged request for ${memo}, supposedly from ${one.from}`),
  );

const PAYLOAD = 'arguments and values';

/** Limits on the average messages per call and bytes per message, for calls `from` to `to`. */
type CallBudget = {
  readonly from: number;
  readonly to: number;
  readonly messages: number;
  readonly bytes: number;
};

/** Enforces the budgets that a scenario lists in its `thrift` option. */
function watchCallBudget(context: Context): RunWatcher {
  const { thrift } = context.options;
  if (!Array.isArray(thrift)) return {};
  const meters = (thrift as readonly CallBudget[]).map((budget) => new BudgetMeter(budget));
  let made = 0;
  return {
    onCall: (call) => {
      made++;
      for (const meter of meters) meter.countCall(made, call);
    },
    onSend: (event) => {
      for (const meter of meters) meter.countMessage(made, event);
    },
    onFinish: () => {
      for (const meter of meters) meter.checkBudget(context);
    },
  };
}

class BudgetMeter {
  readonly #budget: CallBudget;
  readonly #calls: Call[] = [];
  /** The number of messages of each kind: request, reply or note. */
  readonly #kinds = new Map<string, number>();
  #messages = 0;
  /** The total size of the messages, excluding arguments and return values. */
  #bytes = 0;
  #node = '';

  constructor(budget: CallBudget) {
    this.#budget = budget;
  }

  #isInRange(number: number): boolean {
    return number >= this.#budget.from && number <= this.#budget.to;
  }

  countCall(number: number, call: Call): void {
    if (!this.#isInRange(number)) return;
    this.#node = call.node;
    this.#calls.push(call);
  }

  /** Each message is charged to the most recent call. */
  countMessage(number: number, { message, bytes }: EventOf<'send'>): void {
    if (!this.#isInRange(number)) return;
    const { kind, args, result } = isFields(message) ? message : {};
    this.#kinds.set(String(kind), (this.#kinds.get(String(kind)) ?? 0) + 1);
    const payload = args ?? (isFields(result) ? result['value'] : undefined);
    this.#messages++;
    this.#bytes += bytes - (payload === undefined ? 0 : pack(payload, 'payload').bytes);
  }

  /** Returns evidence for the report: message counts by kind, and an example of a retried call. */
  #evidence(now: Millis): Evidence[] {
    const kinds = [...this.#kinds].map(([kind, count]) => `${count} of kind ${kind}`).join(', ');
    const repeated = this.#calls.filter(({ first, last }) => first !== last);
    const [first, last] = [repeated.at(-1)?.first, repeated.at(-1)?.last];
    const reply = repeated.at(-1)?.receivedReplies[0];
    const counted = `${this.#messages} messages: ${kinds}; ${repeated.length} calls were retried`;
    return [
      ...(first ? [citeRequest(first)] : []),
      ...(last ? [cite(last.event, `retries ${last.memo}`)] : []),
      ...(reply ? [cite(reply.event, 'receives the first reply to it')] : []),
      proof(now, this.#node, counted),
    ].toSorted((a, b) => a.at - b.at);
  }

  checkBudget(context: Context): void {
    const calls = this.#calls.length;
    if (calls === 0) return;
    const { messages, bytes } = this.#budget;
    const each = this.#messages / calls;
    const size = this.#messages === 0 ? 0 : this.#bytes / this.#messages;
    const report = (text: string): void =>
      context.report('few-messages-and-bytes', this.#node, text, this.#evidence(context.now()));
    if (each > messages)
      report(
        `${calls} calls took an average of ${each.toFixed(2)} messages each; the limit is ` +
          `${messages}.`,
      );
    else if (size > bytes)
      report(
        `The average message has ${size.toFixed(0)} bytes, excluding ${PAYLOAD}; the limit is ` +
          `${bytes}.`,
      );
  }
}
