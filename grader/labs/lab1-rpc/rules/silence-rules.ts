/** Checks that a client keeps sending messages while a call is pending. */
import type { EventOf, Millis, NodeId } from '#harness';
import type { RuleContext } from './rule-texts.ts';
import { citeCall, type Call } from './calls.ts';
import type { NodeState } from './node-state.ts';
import type { RunWatcher } from './run-watcher.ts';
import { ROUNDING_ERROR } from './rounding-error.ts';
import type { RunFacts } from './run-facts.ts';
import { cite, formatMs, proof } from '../../../kit/values.ts';
import { RulesWithFacts } from '../../../kit/rules.ts';
import { TIMER_TOLERANCE, MAX_SILENCE } from './wire.ts';

const RULES = ['keeps-trying', 'intent-is-kept'] as const;
type Context = RuleContext<typeof RULES>;

/** A point in time. `awake` is the node's `awakeTime`, which stops while the node is blocked. */
type NodeMoment = { readonly at: Millis; readonly awake: Millis };

/**
 * The traffic from one node to one server. Any message counts as activity, including a note, a
 * handshake or a request for a different call.
 */
type ClientConnection = {
  readonly node: NodeId;
  readonly to: NodeId;
  lastSent: (NodeMoment & { readonly event: EventOf<'send'> }) | undefined;
  /** Maps each pending call, oldest first, to the time when the client should start sending it. */
  readonly open: Map<Call, NodeMoment>;
  isWatched: boolean;
};

/**
 * A period in which a client sent nothing to a server. `last` is the message just before the gap,
 * or undefined if the client has sent nothing since the call became pending.
 */
type SilentPeriod = {
  readonly since: Millis;
  readonly last: EventOf<'send'> | undefined;
  readonly now: Millis;
};

export const silenceRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher {
  const rule = new SilenceRule(context, facts);
  return {
    onCall: (call) => rule.expectRequests(call),
    onSettled: (call) => rule.stopExpecting(call),
    onOutcomeReported: (call) => rule.stopExpecting(call),
    onForgotten: (call) => rule.stopExpecting(call),
    onReplyReceived: (call, { isGenuine }) => {
      // The client may now know the outcome, so it can stop retrying.
      if (call.intent && isGenuine) rule.stopExpecting(call);
    },
    onOutcomeAsked: ({ call }) => {
      // If the client doesn't know the outcome, it must ask the server.
      const { reportedOutcome, forgotten, promised } = call.intent ?? {};
      if (!reportedOutcome && !forgotten && promised) rule.expectRequests(call);
    },
    onSend: (event) => rule.recordSent(event),
    onCrash: (node) => rule.forgetNode(node),
    onAwake: (node, started) => {
      if (started) rule.expectAfterStart(node);
    },
  };
}

class SilenceRule extends RulesWithFacts<Context, RunFacts> {
  readonly #links = new Map<string, ClientConnection>();

  #link(node: NodeId, to: NodeId): ClientConnection {
    const key = `${node}>${to}`;
    let link = this.#links.get(key);
    if (!link)
      this.#links.set(
        key,
        (link = { node, to, lastSent: undefined, open: new Map(), isWatched: false }),
      );
    return link;
  }

  #moment(node: NodeId): NodeMoment {
    const at = this.context.now();
    return { at, awake: this.facts.world.node(node).awakeTime(at) };
  }

  expectRequests(call: Call): void {
    const link = this.#link(call.node, call.to);
    if (link.open.has(call) || isAnsweredInThisLife(call, this.facts.world.node(call.node))) return;
    link.open.set(call, this.#moment(call.node));
    this.#scheduleCheck(link);
  }

  stopExpecting(call: Call): void {
    this.#link(call.node, call.to).open.delete(call);
  }

  recordSent(event: EventOf<'send'>): void {
    this.#link(event.node, event.to).lastSent = { event, ...this.#moment(event.node) };
  }

  forgetNode({ id }: NodeState): void {
    for (const link of this.#links.values()) if (link.node === id) link.open.clear();
  }

  /**
   * After a restart, expects the client to resend the intents that it has accepted and that haven't
   * been forgotten. Intents that got a reply are exempt, since the client may have saved their
   * outcomes.
   */
  expectAfterStart({ intents }: NodeState): void {
    for (const call of intents.values()) {
      const { promised, forgotten } = call.intent ?? {};
      if (!promised || forgotten || call.receivedReplies.length > 0) continue;
      this.expectRequests(call);
    }
  }

  #scheduleCheck(link: ClientConnection): void {
    if (link.isWatched) return;
    link.isWatched = true;
    this.context.after(MAX_SILENCE + TIMER_TOLERANCE, () => this.#checkSilence(link));
  }

  #checkSilence(link: ClientConnection): void {
    link.isWatched = false;
    const [oldest] = link.open;
    if (!oldest) return;
    const [call, pendingSince] = oldest;
    const from = link.lastSent && link.lastSent.at > pendingSince.at ? link.lastSent : pendingSince;
    const now = this.#moment(link.node);
    const silent = now.awake - from.awake;
    const left = MAX_SILENCE + TIMER_TOLERANCE - silent;
    const last =
      link.lastSent && link.lastSent.at >= pendingSince.at ? link.lastSent.event : undefined;
    if (left < ROUNDING_ERROR)
      return this.#reportSilence(link, call, { since: from.at, last, now: now.at });
    link.isWatched = true;
    this.context.after(Math.max(left, 1), () => this.#checkSilence(link));
  }

  #reportSilence(
    { node, to }: ClientConnection,
    call: Call,
    { since, last, now }: SilentPeriod,
  ): void {
    const { life } = this.facts.world.node(node);
    if (call.intent && call.last?.life !== life) {
      return this.#reportForgottenIntent({ node, to }, call, life, now - since);
    }
    const asked = call.last?.to ?? to;
    const elsewhere = asked === to ? '' : ` The call's requests went to ${asked}.`;
    const text =
      `${node} sent nothing to ${to} for ${formatMs(now - since)} while ${call.method} ` +
      `${call.memo} was pending; the limit is ${formatMs(MAX_SILENCE)}.${elsewhere}`;
    this.report('keeps-trying', node, text, [
      citeCall(call),
      ...(last ? [cite(last, `sends its last message to ${to}`)] : []),
      proof(now, node, `${call.memo} is still pending`),
    ]);
  }

  /** Reports that the client never started an intent, or didn't resume it after a restart. */
  #reportForgottenIntent(
    { node, to }: Pick<ClientConnection, 'node' | 'to'>,
    call: Call,
    life: number,
    silent: Millis,
  ): void {
    const { method, memo } = call;
    const when = life === 1 ? '' : ' since its restart';
    const text =
      `${node} accepted the intent for ${method} ${memo}, but has sent no request for ` +
      `it${when}, and nothing to ${to} for ${formatMs(silent)}; ` +
      `the limit is ${formatMs(MAX_SILENCE)}.`;
    this.report('intent-is-kept', node, text, [
      citeCall(call),
      proof(this.context.now(), node, `still hasn't sent a request for ${memo}${when}`),
    ]);
  }
}

const isAnsweredInThisLife = (
  { intent, receivedReplies }: Call,
  { startedAt }: NodeState,
): boolean =>
  intent !== undefined && receivedReplies.some(({ isGenuine, at }) => isGenuine && at >= startedAt);
