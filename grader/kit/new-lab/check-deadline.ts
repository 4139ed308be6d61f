import type { EventOf, MessageId, Millis, TraceEvent } from '#harness';
import { CallDeadlines, listAwayNodes } from '../calls/call-deadlines.ts';
import { describeCall, type CallHistory, type RecordedCall } from '../calls/call-history.ts';
import { findDisturbance } from '../disturbances.ts';
import type { Monitor } from '../monitor.ts';
import { cite, formatInteger, formatMs } from '../values.ts';
import type { LabRule, RuleContext, RuleText } from './define-rule.ts';
import type { Specification } from './specification.ts';

export type DeadlineOptions = Partial<RuleText> & {
  /** The methods that have this deadline. By default, all of them do. */
  readonly methods?: readonly string[];
  /** How many other nodes may stay crashed or isolated while the deadline applies. Default: 0. */
  readonly maxDown?: number;
};

/** A message that takes longer counts as a fault, since no event says that it was delayed. */
const SLOW_MESSAGE: Millis = 100;
/** Less than the simulator's resolution, to make up for rounding. */
const EPSILON: Millis = 0.0005;

/** Returns the sequence number of the last call or return that happened by the given time. */
const findSequenceNumber = (calls: readonly RecordedCall[], time: Millis): number =>
  calls.reduce((last, { asked, answered, begin, end }) => {
    if (answered && answered.at <= time) return Math.max(last, end);
    return asked.at <= time ? Math.max(last, begin) : last;
  }, -1);

/**
 * Decides from the events alone whether faults have stopped, and whether a call may wait. It never
 * relies on what the scenario meant to do, so its verdict also holds for a shrunk run.
 */
class DeadlineMonitor implements Monitor {
  readonly #context: RuleContext;
  readonly #limit: Millis;
  readonly #options: DeadlineOptions;
  readonly #deadlines: CallDeadlines;
  readonly #histories: ReadonlyMap<Specification, CallHistory>;
  /** When each message in flight was sent, oldest first. */
  readonly #sentAt = new Map<MessageId, Millis>();
  /** Overdue calls that had a reason to wait. Each return gives them a new deadline. */
  readonly #waiting = new Set<EventOf<'invoke'>>();
  #lastReturnAt: Millis = -Infinity;

  constructor(context: RuleContext, limit: Millis, options: DeadlineOptions) {
    this.#context = context;
    this.#limit = limit;
    this.#options = options;
    this.#histories = new Map(context.specifications.map((spec) => [spec, spec.createHistory()]));
    this.#deadlines = new CallDeadlines(context, limit, (asked, since) =>
      this.#judge(asked, since),
    );
    this.#deadlines.beginCalm(0);
  }

  observe(event: TraceEvent): void {
    this.#deadlines.observe(event);
    this.#trackFaults(event);
    if (!('method' in event)) return;
    for (const [specification, history] of this.#histories)
      if (specification.covers(event.method)) history.observe(event);
    if (event.type !== 'return') return;
    this.#lastReturnAt = event.at;
    for (const asked of this.#waiting) this.#deadlines.setDeadline(asked, event.at);
    this.#waiting.clear();
  }

  #trackFaults(event: TraceEvent): void {
    const wasSlow = this.#trackMessage(event);
    const disturbance = findDisturbance(event);
    // A filter or a lossy network may strike again at any time, until `endAllFaults`.
    if (disturbance === 'loss' || disturbance === 'meddling') return this.#deadlines.endCalm();
    const isRestart = wasSlow || (disturbance !== undefined && disturbance !== 'cut');
    if (isRestart && this.#deadlines.isCalm) this.#deadlines.beginCalm(event.at);
  }

  /** Returns true if the event ends the journey of a slow message. */
  #trackMessage(event: TraceEvent): boolean {
    if (event.type === 'send') this.#sentAt.set(event.id, event.at);
    if (event.type !== 'deliver' && event.type !== 'drop' && event.type !== 'hold') return false;
    const sentAt = this.#sentAt.get(event.id) ?? event.at;
    this.#sentAt.delete(event.id);
    return event.at - sentAt > SLOW_MESSAGE;
  }

  #haveFaultsStopped({ node }: EventOf<'invoke'>): boolean {
    const [oldestSend = Infinity] = this.#sentAt.values();
    const away = listAwayNodes(this.#context);
    if (!away || this.#context.now() - oldestSend > SLOW_MESSAGE) return false;
    return !away.includes(node) && away.length <= (this.#options.maxDown ?? 0);
  }

  /** Whether the model may have blocked the call at some moment since its deadline started. */
  #mayBeBlocked(asked: EventOf<'invoke'>): boolean {
    const start = this.#context.now() - this.#limit + EPSILON;
    return [...this.#histories].some(([specification, history]) => {
      if (!specification.covers(asked.method)) return false;
      const calls = history.listRelated(asked);
      // Pending calls excuse nothing, or two stuck calls for a free lock would excuse each other.
      const ended = calls.filter((call) => !this.#deadlines.open.has(call.asked.call));
      const needsPending = specification.check(ended).status === 'no';
      const others = needsPending ? calls.filter((call) => call.asked !== asked) : ended;
      return specification.mayWait(asked, others, findSequenceNumber(calls, start));
    });
  }

  /** In a replay, a node's next call may be queued behind one that is blocked. */
  #isBehindBlockedCall({ node, call }: EventOf<'invoke'>): boolean {
    return [...this.#deadlines.open.values()].some(
      (other) => other.node === node && other.call < call && this.#mayBeBlocked(other),
    );
  }

  #judge(asked: EventOf<'invoke'>, since: Millis): void {
    const { node, method, args } = asked;
    if (this.#options.methods?.includes(method) === false || !this.#haveFaultsStopped(asked))
      return;

    if (this.#mayBeBlocked(asked) || this.#isBehindBlockedCall(asked)) {
      const hasRecentReturn = this.#lastReturnAt > this.#context.now() - this.#limit + EPSILON;
      if (hasRecentReturn) this.#deadlines.setDeadline(asked, this.#lastReturnAt);
      else this.#waiting.add(asked);
      return;
    }

    const call = describeCall(method, args);
    const faults =
      since > 0 ? `there has been no fault since ${formatMs(since)}` : 'there was no fault';
    const limit = formatLimit(this.#limit);
    const text = `${call} on ${node} didn't return within ${limit}, although ${faults}.`;
    // Show the call's own code first. The node's latest work may be an unrelated background task.
    const row = { ...cite(asked, `a client calls ${call}`), isFocus: true } as const;
    this.#context.report(node, text, [row]);
  }
}

const formatLimit = (limit: Millis): string => `${formatInteger(Math.round(limit))} ms`;

/**
 * Creates the rule that, once faults stop, every call returns within `limit` ms. A call may wait
 * for as long as the lab's model blocks it, for example while another client holds a lock.
 */
export function checkDeadline(limit: Millis, options: DeadlineOptions = {}): LabRule {
  if (!Number.isFinite(limit) || limit <= 0)
    throw new TypeError('checkDeadline needs a time in ms, as in checkDeadline(5000)');
  const { methods, maxDown: _maxDown, ...text } = options;
  const calls = methods ? `call of ${methods.join(' or ')}` : 'call';
  return {
    id: 'returns-in-time',
    sentence: `Once faults stop, every ${calls} returns within ${formatLimit(limit)}.`,
    note: '04-messages-and-rpc#timeouts',
    question: 'What is this call waiting for? If a message was lost, which line retries, and when?',
    judgesSpeed: true,
    ...text,
    ...(methods && { methods }),
    deadline: limit,
    watch: (context) => new DeadlineMonitor(context, limit, options),
  };
}
