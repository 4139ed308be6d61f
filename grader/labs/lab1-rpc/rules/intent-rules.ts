/** Checks that a durable client saves each intent, carries it out, and remembers its outcome. */
import type { EventOf, Millis } from '#harness';
import type { RuleContext } from './rule-texts.ts';
import {
  citeCall,
  citeRequest,
  citeReturn,
  type OutcomeQuery,
  type Call,
  type Request,
} from './calls.ts';
import type { RunWatcher } from './run-watcher.ts';
import { ANSWER_DEADLINE } from './deadlines.ts';
import type { RunFacts } from './run-facts.ts';
import { explainIfAlike } from '../../../kit/differences.ts';
import { cite, formatMs, proof, isDeepEqual, toText } from '../../../kit/values.ts';
import { isChecked, type Evidence } from '../../../kit/monitor.ts';
import { RulesWithFacts } from '../../../kit/rules.ts';
import { describeIgnored } from './server-rules.ts';
import { addsLedgerEntry, MAX_SILENCE, TIMER_TOLERANCE } from './wire.ts';

const RULES = [
  'intent-before-request',
  'intent-is-kept',
  'quiet-after-end',
  'answers-eventually',
  'outcome-is-kept',
] as const;
type Context = RuleContext<typeof RULES>;

/**
 * How long a client may take to return an outcome that it has already reported once. It doesn't
 * need the network for this, but it may have to wait for the disk.
 */
const MAX_LOCAL_ANSWER_MS: Millis = 1_000;

export const intentRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher {
  const rules = new IntentRules(context, facts);
  return {
    onRequestSent: (request) => rules.checkSavedFirst(request),
    onIntendReturned: (call) => rules.expectExecution(call),
    onOutcomeAsked: (asked) => rules.expectOutcome(asked),
    onOutcomeReported: (call, event) => rules.checkSameOutcome(call, event),
    onForgotten: (call) => rules.expectQuiet(call),
  };
}

class IntentRules extends RulesWithFacts<Context, RunFacts> {
  /**
   * The student defines the format of the `memory` cell, so this checks only that the cell was
   * saved between `intend` and the first request.
   */
  checkSavedFirst(request: Request): void {
    const { call, node } = request;
    if (
      !call?.intent ||
      call.first ||
      this.facts.world.node(node).memorySaves > call.intent.memoriesBefore
    )
      return;
    const text =
      `${node} sent the first request of the ${describeIntent(call)} before saving it. ` +
      "After a crash, it wouldn't know about this request.";
    this.report('intent-before-request', node, text, [citeCall(call), citeRequest(request)]);
  }

  /**
   * Sets a deadline for executing an intent. The deadline still applies after `forget`, which only
   * means that the application no longer needs the outcome.
   */
  expectExecution(call: Call): void {
    const { intent, node, to, memo } = call;
    if (!intent) return;
    const done = (): boolean => {
      const server = this.facts.server(to);
      if (server.hasEntry(memo)) return true;
      if (call.receivedReplies.some(({ status }) => status === 'refused')) return true;
      return !addsLedgerEntry(call.method) && server.steps.has(memo);
    };
    const reportMissed = (since: Millis): void => {
      const text =
        `${node} accepted the ${describeIntent(call)}, but ${to} still hasn't executed it after ` +
        `${formatMs(ANSWER_DEADLINE)} of calm.${describeIgnored(call, since)}`;
      this.report('intent-is-kept', node, text, [
        citeCall(call),
        cite(intent.promised ?? call.event, `accepts ${intent.name}: intend returns`),
        ...this.#describeStall(call, since),
      ]);
    };
    this.facts.deadlines.add({
      since: this.context.now(),
      nodes: [node, to],
      isMet: done,
      reportMissed,
    });
  }

  #describeStall({ node, to, memo, last }: Call, since: Millis): Evidence[] {
    const calm = proof(since, to, `from here on, the run is calm, and ${node} and ${to} are up`);
    const rows = [calm, ...(last ? [cite(last.event, `sends its last request for ${memo}`)] : [])];
    return rows.toSorted((a, b) => a.at - b.at);
  }

  /** Checks that the client stops retrying a forgotten intent once a reply has arrived. */
  expectQuiet(call: Call): void {
    const { intent, node, to } = call;
    const reportMissed = (since: Millis): void => {
      const { last } = call;
      if (!last || last.at < since + MAX_ANSWER_TIME) return;
      const reply = call.firstReplyInLife;
      if (!reply || reply.life !== last.life || last.at <= reply.at + TIMER_TOLERANCE) return;
      const text =
        `${node} is still retrying the forgotten ${describeIntent(call)}, ` +
        `${formatMs(last.at - reply.at)} after a reply arrived.`;
      this.report(
        'quiet-after-end',
        node,
        text,
        [
          cite(intent?.forgotten ?? call.event, `the application forgets ${intent?.name}`),
          cite(reply, `receives a reply to ${call.memo}`),
          citeRequest(last),
        ].toSorted((a, b) => a.at - b.at),
      );
    };
    this.facts.deadlines.add({
      since: this.context.now(),
      nodes: [node, to],
      isMet: () => false,
      reportMissed,
    });
  }

  expectOutcome(asked: OutcomeQuery): void {
    const { call, event } = asked;
    const { intent, node, to } = call;
    if (!intent?.promised || intent.forgotten) return;
    // Until step D3, a restarted client may ask the server again for an outcome that it reported.
    if (intent.reportedOutcome && isChecked(this.context, 'outcome-is-kept'))
      return this.#expectSameOutcome(asked);
    const isMet = (): boolean => !this.#isWaiting(asked);
    const reportMissed = (since: Millis): void => {
      const text =
        `The application is still waiting for ${node} to report the outcome of the ` +
        `${describeIntent(call)} after ${formatMs(ANSWER_DEADLINE)} of calm.` +
        describeIgnored(call, since);
      this.report('answers-eventually', node, text, [
        cite(event, `the application asks for the outcome of ${intent.name}`),
        ...this.#describeStall(call, since),
      ]);
    };
    this.facts.deadlines.add({ since: event.at, nodes: [node, to], isMet, reportMissed });
  }

  #isWaiting(asked: OutcomeQuery): boolean {
    const { call } = asked;
    return this.facts.world.node(call.node).outcomeQueries.has(asked) && !call.intent?.forgotten;
  }

  /** A client must be able to report an outcome again, even if it can't reach the server. */
  #expectSameOutcome(asked: OutcomeQuery): void {
    const { call, event } = asked;
    const node = this.facts.world.node(call.node);
    const awakeBefore = node.awakeTime(this.context.now());
    this.context.after(MAX_LOCAL_ANSWER_MS, () => {
      const reported = call.intent?.reportedOutcome;
      if (!reported || !this.#isWaiting(asked)) return;
      const awake = node.awakeTime(this.context.now()) - awakeBefore;
      if (node.isBlocked || awake <= MAX_LOCAL_ANSWER_MS - MAX_BLOCKED_MS)
        return this.#expectSameOutcome(asked);
      const text =
        `${call.node} reported the outcome of the ${describeIntent(call)} earlier, but ` +
        `didn't repeat it within ${formatMs(MAX_LOCAL_ANSWER_MS)} when asked again.`;
      this.report('outcome-is-kept', call.node, text, [
        citeReturn(call, reported),
        cite(event, 'the application asks for the outcome again'),
      ]);
    });
  }

  checkSameOutcome(call: Call, event: EventOf<'return'>): void {
    const { reportedOutcome: first, forgotten } = call.intent ?? {};
    if (!first || forgotten || isDeepEqual(first.value, event.value)) return;
    const text =
      `${call.node} reported two different outcomes of the ${describeIntent(call)}: first ` +
      `${toText(first.value)}, then ${toText(event.value)}.` +
      explainIfAlike('outcome', first.value, event.value);
    this.report('outcome-is-kept', call.node, text, [
      citeReturn(call, first),
      citeReturn(call, event),
    ]);
  }
}

/** Enough time for a client to retry and receive the reply, once all faults have ended. */
const MAX_ANSWER_TIME = MAX_SILENCE + 50;

/** If a node spends this long blocked, its `MAX_LOCAL_ANSWER_MS` time limit starts over. */
const MAX_BLOCKED_MS: Millis = 100;

const describeIntent = ({ method, memo }: Call): string => `intent for ${method} ${memo}`;
