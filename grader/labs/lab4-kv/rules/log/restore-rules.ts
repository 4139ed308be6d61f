/** Checks that a restored replica reflects the confirmed writes up to its snapshot's index. */
import type { EventOf, NodeId } from '#harness';
import type { Index } from '#lab3';
import type { Key, Operation, Value } from '../../../../../labs/lab4-kv/types.ts';
import { Rules } from '../../../../kit/rules.ts';
import { cite } from '../../../../kit/values.ts';
import { formatKey, formatOperation, formatValue } from '../../story/labels.ts';
import { requestsIn, valueAfter } from '../../story/wire.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { AppliedEntry, Copy, ReplyEvent, RunWatcher } from '../facts/run-facts.ts';
import { identifySession } from '../sessions/session-rules.ts';
import { identifyOperation } from '../facts/store-calls.ts';

const RULES = ['restores-its-state'] as const;
type Context = RuleContext<typeof RULES>;

export const restoreRules = {
  rules: RULES,
  watch(context: Context): RunWatcher {
    const rules = new RestoreRules(context);
    return {
      onEvent: (event) => event.type === 'probe' && rules.observeRestore(event),
      onFirstApplied: (entry) => rules.recordEntry(entry),
      onReply: (event) => rules.recordReply(event),
      onPeek: (copy) => rules.checkCopy(copy),
    };
  },
};

type LoggedWrite = {
  readonly index: Index;
  readonly operation: Operation;
  /**
   * Whether this is the only write to its key in the log entry. If an entry has several, the
   * program may execute them in any order.
   */
  readonly isAlone: boolean;
  /** The key's value after the write, known once a server has replied with the previous value. */
  confirmed?: { readonly value: Value; readonly event: ReplyEvent['event'] };
};

class RestoreRules extends Rules<Context> {
  readonly #writes = new Map<Key, LoggedWrite[]>();
  /**
   * Maps each request to its first write in the log. The value is undefined if a request without a
   * session appears more than once, since we can't tell which entry a reply refers to.
   */
  readonly #byRequest = new Map<string, LoggedWrite | undefined>();
  /** The snapshot that each server has just restored. Cleared when it applies an entry. */
  readonly #restored = new Map<
    NodeId,
    { readonly index: Index; readonly event: EventOf<'probe'> }
  >();

  observeRestore(event: EventOf<'probe'>): void {
    const { node, name, data } = event;
    if (name === 'apply' || name === 'servers') this.#restored.delete(node);
    if (name !== 'restore') return;
    const { lastIncludedIndex: index } = data as { readonly lastIncludedIndex: Index };
    this.#restored.set(node, { index, event });
  }

  recordEntry({ index, command }: AppliedEntry): void {
    const requests = requestsIn(command).filter(({ operation }) => operation.op !== 'get');
    for (const { operation, session } of requests) {
      const id = session ? identifySession(session) : identifyOperation(operation);
      if (session && this.#byRequest.has(id)) continue;
      const isAlone = requests.filter((one) => one.operation.key === operation.key).length === 1;
      const write = { index, operation, isAlone };
      this.#byRequest.set(id, this.#byRequest.has(id) ? undefined : write);
      const writes = this.#writes.get(operation.key);
      if (writes) writes.push(write);
      else this.#writes.set(operation.key, [write]);
    }
  }

  recordReply({ request: { operation, session }, reply, event }: ReplyEvent): void {
    if (reply.status !== 'ok' || operation.op === 'get') return;
    const id = identifyOperation(operation);
    const write = this.#byRequest.get(session ? identifySession(session) : id);
    if (write?.isAlone && identifyOperation(write.operation) === id)
      write.confirmed ??= { value: valueAfter(reply.answer, operation), event };
  }

  checkCopy({ server, applied, key, value, event }: Copy): void {
    const restored = this.#restored.get(server);
    if (restored?.index !== applied) return;
    const writes = this.#writes.get(key) ?? [];
    const last = writes.findLast(({ index }) => index <= applied);
    if (!last?.confirmed || last.confirmed.value === value) return;
    const { index, operation, confirmed } = last;
    const origin = writes.findLast((one) => value && one.confirmed?.value === value);
    const text =
      `After ${server} was told to restore a snapshot up to entry ${applied}, key ` +
      `${formatKey(key)} holds ` +
      `${formatValue(value)}${origin ? `, the value from entry ${origin.index}` : ''}. It should ` +
      `hold ${formatValue(confirmed.value)}, the value from entry ${index}.`;
    const events = [
      cite(confirmed.event, `confirms entry ${index}: ${formatOperation(operation)}`),
      cite(restored.event, `is told to restore entries 1 to ${applied}`),
      cite(event, `holds ${formatValue(value)}`),
    ];
    this.report(
      'restores-its-state',
      server,
      text,
      events.toSorted((a, b) => a.at - b.at),
    );
  }
}
