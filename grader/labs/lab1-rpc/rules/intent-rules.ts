/** An intent is a promise to the user, and outlives whoever gave it. */
import type { Millis, Plain } from '#harness';
import type { RuleContext } from './rule-texts.ts';
import {
  describeCall,
  describeRequest,
  type OutcomeQuery,
  type Call,
  type Request,
} from './calls.ts';
import type { RunWatcher } from './run-watcher.ts';
import { ANSWER_DEADLINE } from './deadlines.ts';
import type { RunFacts } from './run-facts.ts';
import { explainIfAlike } from '../../../kit/differences.ts';
import { formatMs, proof, isDeepEqual, toText } from '../../../kit/values.ts';
import { RulesWithFacts } from '../../../kit/rules.ts';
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
 * What stands on the node's own disk is told without asking anybody; a busy disk may take a
 * while.
 */
const MAX_LOCAL_ANSWER_MS: Millis = 1_000;

export const intentRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher {
  const rules = new IntentRules(context, facts);
  return {
    onRequestSent: (request) => rules.checkSavedFirst(request),
    onIntendReturned: (call) => rules.expectExecution(call),
    onOutcomeAsked: (asked) => rules.expectOutcome(asked),
    onOutcomeReported: (call, at, _life, result) => rules.checkSameOutcome(call, at, result),
    onForgotten: (call) => rules.expectQuiet(call),
  };
}

class IntentRules extends RulesWithFacts<Context, RunFacts> {
  /**
   * What a memory says is the client's own affair; that it was saved after the intent came is
   * not.
   */
  checkSavedFirst(request: Request): void {
    const { call, at, node } = request;
    if (
      !call?.intent ||
      call.first ||
      this.facts.world.node(node).memorySaves > call.intent.memoriesBefore
    )
      return;
    const text =
      `${node} sent the first request of an intent, ${describeCall(call)}, before the intent was ` +
      'on its disk. If it crashed now, it would not know about this request.';
    this.report('intent-before-request', node, text, [
      intentProof(call),
      proof(at, node, `${describeRequest(request)}, sent; nothing has been saved since`),
    ]);
  }

  /** A forgotten intent must still be carried out: only its outcome is no longer needed. */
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
        `${node} accepted the intent ${intent.name}, ${call.method} ${memo}. No fault has ` +
        `affected ${node} or ${to} for ${formatMs(ANSWER_DEADLINE)}, but ${to} has not executed ` +
        `it.${describeIgnored(call, since)}`;
      this.report('intent-is-kept', node, text, [
        intentProof(call),
        proof(
          intent.promisedAt ?? call.at,
          node,
          `intend returns: ${node} has accepted ${intent.name}`,
        ),
        proof(since, to, `from here on, no fault affects ${node} or ${to}`),
      ]);
    };
    this.facts.deadlines.add({
      since: this.context.now(),
      nodes: [node, to],
      isMet: done,
      reportMissed,
    });
  }

  /** A forgotten intent needs at most one more reply. Until that arrives, retries are fine. */
  expectQuiet(call: Call): void {
    const { intent, node, to } = call;
    const reportMissed = (since: Millis): void => {
      const { last } = call;
      if (!last || last.at < since + MAX_ANSWER_TIME) return;
      const reply = call.firstReplyInLife;
      if (!reply || reply.life !== last.life || last.at <= reply.at + TIMER_TOLERANCE) return;
      const text =
        `The application has forgotten ${describeCall(call)}. No fault has affected ${node} or ` +
        `${to} for ${formatMs(last.at - since)}, but ${node} still sends requests for it.`;
      this.report('quiet-after-end', node, text, [
        proof(intent?.forgottenAt ?? since, node, `the application forgets ${intent?.name}`),
        proof(last.at, node, `${describeRequest(last)}, sent`),
      ]);
    };
    this.facts.deadlines.add({
      since: this.context.now(),
      nodes: [node, to],
      isMet: () => false,
      reportMissed,
    });
  }

  expectOutcome(asked: OutcomeQuery): void {
    const { call, at } = asked;
    const { intent, node, to } = call;
    if (!intent || intent.promisedAt === undefined || intent.forgottenAt !== undefined) return;
    if (intent.reportedOutcome) return this.#expectSameOutcome(asked);
    const isMet = (): boolean => !this.#isWaiting(asked);
    const reportMissed = (since: Millis): void => {
      const text =
        `The application has asked for the outcome of ${intent.name}, ${describeCall(call)}. No ` +
        `fault has affected ${node} or ${to} for ${formatMs(ANSWER_DEADLINE)}, but ${node} has ` +
        `not reported it.${describeIgnored(call, since)}`;
      this.report('answers-eventually', node, text, [
        proof(at, node, `the application asks for the outcome of ${intent.name}`),
        proof(since, to, `from here on, no fault affects ${node} or ${to}`),
      ]);
    };
    this.facts.deadlines.add({ since: at, nodes: [node, to], isMet, reportMissed });
  }

  #isWaiting(asked: OutcomeQuery): boolean {
    const { call } = asked;
    return (
      this.facts.world.node(call.node).outcomeQueries.has(asked) &&
      call.intent?.forgottenAt === undefined
    );
  }

  /** A client repeats an outcome even if it cannot reach the server. */
  #expectSameOutcome(asked: OutcomeQuery): void {
    const { call, at } = asked;
    const node = this.facts.world.node(call.node);
    const awakeBefore = node.awakeTime(this.context.now());
    this.context.after(MAX_LOCAL_ANSWER_MS, () => {
      const reported = call.intent?.reportedOutcome;
      if (!reported || !this.#isWaiting(asked)) return;
      const awake = node.awakeTime(this.context.now()) - awakeBefore;
      if (node.isBlocked || awake <= MAX_LOCAL_ANSWER_MS - MAX_BLOCKED_MS)
        return this.#expectSameOutcome(asked);
      const text =
        `${call.node} has reported the outcome of ${call.intent?.name}, ${describeCall(call)}, ` +
        'before, but does not report it again.';
      this.report('outcome-is-kept', call.node, text, [
        proof(reported.at, call.node, `reports the outcome: ${toText(reported.result)}`),
        proof(at, call.node, 'the application asks for it again'),
      ]);
    });
  }

  checkSameOutcome(call: Call, at: Millis, result: Plain): void {
    const { intent, node } = call;
    if (
      !intent?.reportedOutcome ||
      intent.forgottenAt !== undefined ||
      isDeepEqual(intent.reportedOutcome.result, result)
    )
      return;
    const text =
      `${node} reported the outcome of ${intent.name}, ${describeCall(call)}, as ` +
      `${toText(intent.reportedOutcome.result)}, and now reports ${toText(result)}.` +
      explainIfAlike('outcome', intent.reportedOutcome.result, result);
    this.report('outcome-is-kept', node, text, [
      proof(
        intent.reportedOutcome.at,
        node,
        `reports the outcome: ${toText(intent.reportedOutcome.result)}`,
      ),
      proof(at, node, `reports the outcome: ${toText(result)}`),
    ]);
  }
}

/** A server that receives requests and never replies may have been told that the call has ended. */
function describeIgnored(
  { to, requestArrivals, repliedAt = -1, last }: Call,
  since: Millis,
): string {
  const { length } = requestArrivals.filter(({ at }) => at >= since);
  if (length === 0 || repliedAt >= since) return '';
  return (
    ` In that time ${to} has received ${length} request${length === 1 ? '' : 's'} for it, with ` +
    `the id ${last?.id}, and has not replied. Did a request tell ${to} that this call had ended?`
  );
}

/** If all faults have ended, a client has asked again by then, and has received its reply. */
const MAX_ANSWER_TIME = MAX_SILENCE + 50;

/** A node that was blocked for longer than this gets another second. */
const MAX_BLOCKED_MS: Millis = 100;

const intentProof = ({ at, node, intent, method, memo }: Call) =>
  proof(at, node, `the application intends ${intent?.name}: ${method} ${memo}`);
