/**
 * Checks that a shard doesn't evict recent sessions. This complements `keeps-sessions`, which stops
 * checking a shard once it has had more than 20 clients.
 */
import type { EventOf, Millis, RpcMessage } from '#harness';
import { formatOperation, parseClientRequest, RegistrationRetries } from '#kit/lab4';
import type { Operation } from '#lab4';
import { shardOf, type Shard } from '../../../../../labs/lab5-sharding/types.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import { cite, isFields } from '../../../../kit/values.ts';
import type { RunFacts, RunWatcher } from '../facts/run-facts.ts';
import type { RuleContext } from '../rule-texts.ts';
import { MIN_KEPT_SESSIONS, parseRegistration } from './session-rules.ts';

const RULES = ['keeps-recent-sessions'] as const;
type Context = RuleContext<typeof RULES>;

export const evictionRules = {
  rules: RULES,
  watch(context: Context, facts: RunFacts): RunWatcher {
    const rule = new EvictionRule(context, facts);
    return {
      onEvent(event) {
        const { type } = event;
        rule.retries.observe(event);
        if (type === 'deliver') rule.recordRequest(event);
        if (type === 'send') rule.checkReply(event);
      },
    };
  },
};

/**
 * A request that opens or uses a session. We assume that it may take effect at any time until the
 * server replies with a status other than `unknown`.
 */
type SessionUse = {
  readonly shard: Shard;
  readonly received: EventOf<'deliver'>;
  /** Undefined for a registration. */
  readonly operation: Operation | undefined;
  clientId: string | undefined;
  endedAt: Millis;
};

class EvictionRule extends RulesWithFacts<Context, RunFacts> {
  readonly retries = new RegistrationRetries();
  /** Keyed by delivery ID. */
  readonly #uses = new Map<number, SessionUse>();

  recordRequest(received: EventOf<'deliver'>): void {
    const { node, message, delivery } = received;
    if (this.facts.groupOf(node) === undefined) return;
    const { session, operation } = parseClientRequest(message)?.args ?? {};
    const shard = session && operation ? shardOf(operation.key) : parseRegistration(message);
    if (shard === undefined) return;
    if (!operation) this.retries.add(received);
    const clientId = session?.clientId;
    this.#uses.set(delivery, { shard, received, operation, clientId, endedAt: Infinity });
  }

  checkReply(event: EventOf<'send'>): void {
    const message = event.message as RpcMessage | null;
    if (message?.kind !== 'rpc-reply' || !isFields(message.reply)) return;
    const use = this.#uses.get(message.delivery);
    const { status, clientId } = message.reply;
    if (!use || status === 'unknown') return;
    use.endedAt = event.at;
    if (typeof clientId === 'string') use.clientId ??= clientId;
    if (status === 'session-expired') this.#checkEviction(use, event);
  }

  /**
   * Checks that enough other sessions were used before this one expired. Counts from the session's
   * registration instead of its last use, so that both FIFO and LRU eviction pass.
   */
  #checkEviction({ shard, clientId, operation }: SessionUse, event: EventOf<'send'>): void {
    const uses = [...this.#uses.values()].filter((one) => one.shard === shard);
    const registered = uses.find((one) => one.clientId === clientId && !one.operation)?.received;
    if (!registered || !operation) return;
    const later = uses.filter((one) => one.endedAt >= registered.at);
    const others = later.filter((one) => one.clientId !== clientId);
    const retries = later.reduce((sum, one) => sum + this.retries.count(one.received.delivery), 0);
    const size = new Set(others.map((one) => one.clientId ?? one)).size + retries;
    if (size >= MIN_KEPT_SESSIONS) return;
    const text =
      `${event.node} replied session-expired to client ${clientId}, but shard ${shard} has used ` +
      `at most ${size} other sessions since that client registered. A shard must keep the ` +
      `last ${MIN_KEPT_SESSIONS}.`;
    this.report('keeps-recent-sessions', event.node, text, [
      cite(registered, `receives the registration of client ${clientId}`),
      cite(event, `replies session-expired to ${formatOperation(operation)}`),
    ]);
  }
}
