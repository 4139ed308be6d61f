/** Checks that each request gets the result of its own log entry. */
import type { Key, Value } from '../../../../../labs/lab4-kv/types.ts';
import { formatOperation, formatValue } from '../../story/labels.ts';
import { valueAfter } from '../../story/wire.ts';
import { cite } from '../../../../kit/values.ts';
import { Rules } from '../../../../kit/rules.ts';
import { sessionsIn } from '../sessions/eviction-rules.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { AppliedEntry, ReplyEvent, RunWatcher } from '../facts/run-facts.ts';
import { describeCall, identifyOperation } from '../facts/store-calls.ts';

const RULES = ['answers-for-its-entry'] as const;
type Context = RuleContext<typeof RULES>;

export const answerRules = {
  rules: RULES,
  watch(context: Context): RunWatcher {
    const rule = new AnswerRule(context);
    return {
      onFirstApplied: (entry) => rule.recordEntry(entry),
      onReply: (event) => rule.checkReply(event),
    };
  },
};

type Found = { readonly entry: AppliedEntry; readonly value: Value };

/**
 * Replays the log on a plain map to compute the expected results. Stops checking a key once a write
 * to it has a session, is batched, or appears in the log twice, because correct programs can handle
 * those cases differently.
 */
class AnswerRule extends Rules<Context> {
  readonly #data = new Map<Key, Value>();
  /** Keys that we no longer check, because correct programs could disagree on their values. */
  readonly #unclear = new Set<Key>();
  /** The expected result of each write, or undefined if its key's value is ambiguous. */
  readonly #found = new Map<string, Found | undefined>();

  recordEntry(entry: AppliedEntry): void {
    const { operations, command } = entry;
    const isClear = operations.length === 1 && sessionsIn(command).length === 0;
    for (const operation of operations) {
      const { op, key } = operation;
      if (op === 'get') continue;
      const id = identifyOperation(operation);
      if (!isClear || this.#found.has(id)) this.#unclear.add(key);
      const value = this.#data.get(key) ?? null;
      this.#found.set(id, this.#unclear.has(key) ? undefined : { entry, value });
      this.#data.set(key, valueAfter(value, operation));
    }
  }

  checkReply({ request, reply, event }: ReplyEvent): void {
    const { operation, server } = request;
    const found = this.#found.get(identifyOperation(operation));
    if (reply.status !== 'ok' || !found || found.value === reply.answer) return;
    const { entry, value } = found;
    const name = formatOperation(operation);
    const text =
      `${server} replied that ${describeCall(request)} found ${formatValue(reply.answer)}. But ` +
      `that request is log entry ${entry.index}, which found ${formatValue(value)}.`;
    this.report('answers-for-its-entry', server, text, [
      cite(entry.event, `applies entry ${entry.index}: ${name}`),
      cite(event, `replies to ${name}: found ${formatValue(reply.answer)}`),
    ]);
  }
}
