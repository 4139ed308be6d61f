/** Checks that a clerk's call ends by its deadline, and doesn't give up early. */
import type { EventOf, Millis, NodeId } from '#harness';
import { cite, formatMs, proof } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { RunFacts, RunWatcher } from '../facts/run-facts.ts';
import { calledProof, describeCall, returnedProof, type StoreCall } from '../facts/store-calls.ts';

const RULES = ['ends-by-deadline', 'honest-outcome'] as const;
type Context = RuleContext<typeof RULES>;

export const clerkRules = {
  rules: RULES,
  watch(context: Context, facts: RunFacts): RunWatcher {
    const rules = new ClerkRules(context, facts);
    return {
      onCall: (call) => rules.expectEnd(call),
      onReplyDelivered: ({ request, reply, at }) => {
        if (reply.status === 'session-expired') rules.recordExpiry(request.client, at);
      },
      onCallEnded: (call, at) => rules.checkOutcome(call, at),
      onEvent: (event) => {
        if (event.type === 'send') rules.recordSend(event);
      },
    };
  },
};

/**
 * Allows for clock drift and for timers that fire slightly late. The minimum keeps Lab 5's short
 * deadlines from failing a Lab 4 clerk whose small error passes with Lab 4's longer ones.
 */
const tolerance = (within: Millis): Millis => Math.max(25, 10 + within * 0.02);
/**
 * The minimum delay before a call's deadline is checked again. One check isn't always enough,
 * because time doesn't count while the client is blocked.
 */
const RECHECK_INTERVAL: Millis = 50;

class ClerkRules extends RulesWithFacts<Context, RunFacts> {
  readonly #expiries = new Map<string, Millis>();
  /** The last request that each node has sent. */
  readonly #requests = new Map<
    NodeId,
    { readonly event: EventOf<'send'>; readonly method?: string }
  >();

  recordExpiry(client: string, at: Millis): void {
    this.#expiries.set(client, at);
  }

  recordSend(event: EventOf<'send'>): void {
    const { kind, method } = (event.message ?? {}) as {
      readonly kind?: string;
      readonly method?: string;
    };
    if (kind === 'rpc') this.#requests.set(event.node, { event, ...(method && { method }) });
  }

  /**
   * The time since a call began, excluding time when the client couldn't run. Assumes the slowest
   * rate that the client's clock has had during the call.
   */
  #usedTime(call: StoreCall): Millis {
    const client = this.facts.world.node(call.client);
    const used = client.awakeTime(this.context.now()) - call.awakeBefore;
    return used * client.clock.slowestSince(call.at);
  }

  expectEnd(call: StoreCall): void {
    if (call.askedServer !== undefined) return;
    this.context.after(call.within + tolerance(call.within), () => this.#checkEnded(call));
  }

  #checkEnded(call: StoreCall): void {
    const client = this.facts.world.node(call.client);
    if (call.endedAt !== undefined || client.life !== call.life || !client.isUp) return;
    const left = call.within + tolerance(call.within) - this.#usedTime(call);
    if (client.isBlocked || left > 0.01)
      return this.context.after(Math.max(left, RECHECK_INTERVAL), () => this.#checkEnded(call));
    const now = this.context.now();
    const text =
      `${describeCall(call)} is still pending after ${formatMs(now - call.at)}. Its deadline was ` +
      `${formatMs(call.within)}.`;
    const last = this.#requests.get(call.client);
    this.report('ends-by-deadline', call.client, text, [
      calledProof(call),
      ...(last && last.event.at >= call.at
        ? [cite(last.event, `sends ${last.method} to ${last.event.to}`)]
        : []),
      proof(now, call.client, 'the call is still pending'),
    ]);
  }

  checkOutcome(call: StoreCall, at: Millis): void {
    if (call.askedServer !== undefined || call.endedAt === undefined || call.status === 'ok')
      return;
    if (call.status !== 'unknown') {
      const text = `${describeCall(call)} returned "${call.status}" instead of ok or unknown.`;
      return this.report('honest-outcome', call.client, text, [
        calledProof(call),
        returnedProof(call, 'the clerk returns'),
      ]);
    }
    const clock = this.facts.world.node(call.client).clock.fastestSince(call.at);
    const used = (at - call.at) * clock;
    const isExpired = (this.#expiries.get(call.client) ?? -1) >= call.at;
    if (isExpired || used >= call.within - tolerance(call.within)) return;
    const text =
      `${describeCall(call)} returned unknown after ${formatMs(at - call.at)}, but its deadline ` +
      `was ${formatMs(call.within)}, and the clerk had not received session-expired.`;
    this.report('honest-outcome', call.client, text, [
      calledProof(call),
      returnedProof(call, 'the clerk returns unknown'),
    ]);
  }
}
