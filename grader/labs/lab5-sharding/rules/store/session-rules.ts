/** Checks that sessions migrate with their shard, and that client IDs are unique within a shard. */
import type { EventOf, Plain, RpcMessage } from '#harness';
import {
  formatOperation,
  parseClientReply,
  parseClientRequest,
  RegistrationRetries,
} from '#kit/lab4';
import type { ClientRequestArgs } from '#lab4';
import { shardOf, type Shard } from '../../../../../labs/lab5-sharding/types.ts';
import { cite, formatMs, isFields } from '../../../../kit/values.ts';
import type { Evidence } from '../../../../kit/monitor.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { RunFacts, RunWatcher } from '../facts/run-facts.ts';

const RULES = ['gives-name-once', 'keeps-sessions'] as const;
type Context = RuleContext<typeof RULES>;

export const sessionRules = {
  rules: RULES,
  watch(context: Context, facts: RunFacts): RunWatcher {
    const rule = new SessionRule(context, facts);
    return {
      onEvent(event) {
        const { type } = event;
        rule.retries.observe(event);
        if (type === 'deliver') rule.recordRequest(event);
        if (type === 'send') rule.observeReply(event);
      },
    };
  },
};

/** A shard must keep at least this many sessions. */
export const MIN_KEPT_SESSIONS = 20;

type Registration = { readonly call: number; readonly proof: Evidence };

class SessionRule extends RulesWithFacts<Context, RunFacts> {
  readonly retries = new RegistrationRetries();
  /** The shard of each registration, and the arguments of each client request, by call number. */
  readonly #registering = new Map<number, Shard>();
  readonly #requests = new Map<number, ClientRequestArgs>();
  /** The delivery IDs of each shard's registrations. Each may have opened a session. */
  readonly #deliveries = new Map<Shard, readonly number[]>();
  /** The registration that received each client ID, keyed by shard and ID. */
  readonly #names = new Map<string, Registration>();

  recordRequest(received: EventOf<'deliver'>): void {
    const { node, message, delivery } = received;
    if (this.facts.groupOf(node) === undefined) return;
    const request = parseClientRequest(message);
    if (request) this.#requests.set(request.call, request.args);
    const shard = parseRegistration(message);
    if (shard === undefined) return;
    this.#registering.set((message as RpcMessage).call, shard);
    this.retries.add(received);
    this.#deliveries.set(shard, [...(this.#deliveries.get(shard) ?? []), delivery]);
  }

  /**
   * Checks that no other registration with this shard got the same client ID. Duplicates of a
   * single registration may get the same ID or different ones.
   */
  #checkName(event: EventOf<'send'>, call: number, shard: Shard, name: string): void {
    const { node, to } = event;
    const id = `${shard} ${name}`;
    const given = cite(event, `assigns client ID ${name} to a clerk on ${to}`);
    const before = this.#names.get(id);
    if (!before) return void this.#names.set(id, { call, proof: given });
    if (before.call === call) return;
    const text =
      `${node} assigned the ID ${name} to a client of shard ${shard}, but a different client of ` +
      `this shard has had that ID since ${formatMs(before.proof.at)}.`;
    this.report('gives-name-once', node, text, [before.proof, given]);
  }

  observeReply(event: EventOf<'send'>): void {
    const { node, message } = event;
    const { call = -1, reply } = (message ?? {}) as { call?: number; reply?: Plain };
    const shard = this.#registering.get(call);
    if (shard !== undefined && isFields(reply) && typeof reply['clientId'] === 'string')
      this.#checkName(event, call, shard, reply['clientId']);
    const { session, operation } = this.#requests.get(call) ?? {};
    if (!session || !operation) return;
    if (parseClientReply(message)?.reply.status !== 'session-expired') return;
    const owner = shardOf(operation.key);
    const isKnown = this.#names.has(`${owner} ${session.clientId}`);
    const deliveries = this.#deliveries.get(owner) ?? [];
    const opened = deliveries.reduce((sum, id) => sum + 1 + this.retries.count(id), 0);
    if (!isKnown || opened > MIN_KEPT_SESSIONS) return;
    const text =
      `${node} replied session-expired to client ${session.clientId}. Shard ${owner} has had at ` +
      `most ${opened} sessions, and must keep the last ${MIN_KEPT_SESSIONS}.`;
    this.report('keeps-sessions', node, text, [
      cite(event, `replies session-expired to ${formatOperation(operation)}`),
    ]);
  }
}

/** The shard that a client wants to register with. */
export function parseRegistration(message: Plain): Shard | undefined {
  const one = message as RpcMessage | null;
  if (one?.kind !== 'rpc' || one.method !== 'RegisterClient' || !isFields(one.args))
    return undefined;
  const { shard } = one.args;
  return typeof shard === 'number' ? shard : undefined;
}
