/** Checks each answer against the history of calls on the same key. */
import {
  checkStore,
  type Plain,
  type StoreCommand,
  type StoreOperation,
  type StoreValue,
  type TraceEvent,
} from '#harness';
import { CallHistory, type RecordedCall } from '../../../kit/calls/call-history.ts';
import type { Monitor, MonitorContext } from '../../../kit/monitor.ts';
import { describeCall, findWritten, proveCall, quote } from './calls.ts';

export const ANSWER_RULES = ['nothing-invented', 'agreement', 'linearizable'] as const;

const EXPECTED: Readonly<Record<string, string>> = {
  get: 'get must return a string or null',
  cas: "cas must return the key's previous value: a string or null",
  propose: 'propose must return the decided string',
};

function toOperation({ asked, answered, begin, end }: RecordedCall): StoreOperation {
  const { node, method: op, args } = asked;
  const operation = { op, key: args[0], expected: args[1], value: findWritten(asked) };
  const answer = op === 'put' ? undefined : (answered?.value as StoreValue | undefined);
  return { client: node, operation: operation as StoreCommand, answer, call: begin, return: end };
}

export class AnswerRules implements Monitor {
  readonly #context: MonitorContext;
  readonly #history = new CallHistory(({ args }) => args[0]);

  constructor(context: MonitorContext) {
    this.#context = context;
  }

  observe(event: TraceEvent): void {
    const call = this.#history.observe(event);
    // Skip puts: a put can always be linearized just before it returns.
    if (call?.answered && call.asked.method !== 'put') this.#judge(call, call.answered.value);
  }

  #judge(call: RecordedCall, value: Plain): void {
    const { node, method, args } = call.asked;
    const history = this.#history.listRelated(call.asked);
    const fail = (
      rule: string,
      text: string,
      calls: readonly Pick<RecordedCall, 'asked'>[],
    ): void => {
      const rows = calls.flatMap(proveCall).toSorted((a, b) => a.at - b.at);
      this.#context.report(rule, node, text, rows);
    };
    const result = (): string => (call.answered?.isVoid ? 'undefined' : quote(value));
    const said = (): string => `${describeCall(method, args)} on ${node} returned ${result()}`;
    if (typeof value !== 'string' && (value !== null || method === 'propose'))
      return fail('nothing-invented', `${said()}, but ${EXPECTED[method]}.`, [call]);
    if (value !== null && !history.some(({ asked }) => findWritten(asked) === value))
      return fail(
        'nothing-invented',
        `${said()}, but no call has passed that value for this key.`,
        [call],
      );
    if (method === 'propose') {
      const other = history.find(({ answered }) => answered && answered.value !== value);
      if (!other?.answered) return;
      const before = `${other.asked.node} had already returned ${quote(other.answered.value)}`;
      const values = [value, other.answered.value];
      const origins = history
        .filter((one) => one !== other && one !== call)
        .filter(({ asked }) => values.includes(findWritten(asked) ?? null))
        .map(({ asked }) => ({ asked }));
      const calls = [...origins.slice(0, 2), other, call];
      return fail('agreement', `${said()}, but ${before} for this key.`, calls);
    }
    const verdict = checkStore(history.map(toOperation));
    if (verdict.status === 'no')
      fail(
        'linearizable',
        verdict.reason,
        verdict.core.flatMap((i) => history[i] ?? []),
      );
  }
}
