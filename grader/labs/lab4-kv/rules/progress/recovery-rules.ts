/** Rules for the final check: once the faults have ended, requests and calls must succeed. */
import type { EventOf, Millis, NodeId, TraceEvent } from '#harness';
import {
  DEADLINE,
  type CallOptions,
  type Key,
  type Operation,
} from '../../../../../labs/lab4-kv/types.ts';
import type { Monitor } from '../../../../kit/monitor.ts';
import { cite, formatMs, isFields, proof } from '../../../../kit/values.ts';
import { formatKey, formatOperation } from '../../story/labels.ts';
import { parseClientReply } from '../../story/wire.ts';
import type { RuleContext } from '../rule-texts.ts';

export const RECOVERY_RULES = ['store-recovers', 'clerk-recovers', 'replicas-catch-up'] as const;
type Context = RuleContext<typeof RECOVERY_RULES>;

/**
 * Returns the running servers that are responsible for a key, if any, and the time of their last
 * fault. If they all reply `not-leader`, the violation is reported against the first server.
 */
export type FindOwners = (
  key: Key,
) => { readonly servers: readonly NodeId[]; readonly since: Millis } | undefined;

/**
 * This many consecutive `unknown` outcomes mean that a clerk is stuck. A correct clerk can get one
 * from an expired session, and a second from a late duplicate or a slow reply.
 */
export const MAX_UNKNOWN_CALLS = 3;
const MAX_CALL_TIME: Millis = 6000;
const MAX_REPLY_TIME: Millis = 2000;
/**
 * How many requests must fail at each server before we report a violation. A single failure could
 * be caused by a leader change.
 */
const MIN_FAILURES_PER_SERVER = 2;

/** An `ask` or a `call`. Both take a target (a server or a clerk) and then an operation. */
type Attempt = {
  readonly invoked: EventOf<'invoke'>;
  readonly target: string;
  readonly operation: Operation;
};
type EndedAttempt = Attempt & { readonly returned: EventOf<'return'>; readonly status: unknown };

export const watchRecovery = (context: Context, findOwners: FindOwners): Monitor =>
  new RecoveryRules(context, findOwners);

class RecoveryRules implements Monitor {
  readonly #context: Context;
  readonly #findOwners: FindOwners;
  /** Keyed by call number. */
  readonly #pending = new Map<number, Attempt>();
  /** Failed requests since the last success, grouped by kind and key, such as "read x". */
  readonly #failedRequests = new Map<string, readonly EndedAttempt[]>();
  /** When each client last received `session-expired`. */
  readonly #expiries = new Map<NodeId, EventOf<'deliver'>>();
  /** The current streak of failed calls from a single clerk. */
  #failedCalls: readonly EndedAttempt[] = [];
  #isolations = 0;

  constructor(context: Context, findOwners: FindOwners) {
    this.#context = context;
    this.#findOwners = findOwners;
  }

  observe(event: TraceEvent): void {
    const { type } = event;
    if (type === 'invoke') this.#observeInvoke(event);
    else if (type === 'return') this.#observeReturn(event);
    else if (type === 'crash') this.#forget(({ invoked }) => invoked.node === event.node);
    else if (type === 'fault' && event.kind === 'isolate')
      this.#isolations += event.phase === 'begin' ? 1 : -1;
    else if (type === 'deliver' && !event.late) {
      const status = parseClientReply(event.message)?.reply.status;
      if (status === 'session-expired') this.#observeExpiry(event);
    }
  }

  #observeExpiry(expiry: EventOf<'deliver'>): void {
    this.#expiries.set(expiry.node, expiry);
    // Now that the session has expired, a pending call is allowed to fail, but it must not hang.
    for (const call of this.#pending.values())
      if (call.invoked.node === expiry.node && call.invoked.method === 'call')
        this.#expectReturn(call, expiry, timeLimitOf(call) + MAX_CALL_TIME);
  }

  #forget(isAbandoned: (attempt: Attempt) => boolean): void {
    for (const [call, attempt] of this.#pending)
      if (isAbandoned(attempt)) this.#pending.delete(call);
  }

  #observeInvoke(invoked: EventOf<'invoke'>): void {
    const { method, args, node } = invoked;
    if (method !== 'ask' && method !== 'call') return;
    const [target, operation] = args as unknown as [NodeId | number, Operation];
    const attempt = { invoked, target: `${target}`, operation };
    if (method === 'call') {
      // Shrinking can produce a run that calls a clerk while it is still busy. The earlier call
      // might never return in that case, so stop tracking it.
      this.#forget((other) => isSameTarget(other, attempt));
    }
    this.#pending.set(invoked.call, attempt);
    const expiry = this.#expiries.get(node);
    if (expiry && method === 'call') this.#expectReturn(attempt, expiry, MAX_CALL_TIME);
  }

  #observeReturn(returned: EventOf<'return'>): void {
    const attempt = this.#pending.get(returned.call);
    if (!attempt) return;
    this.#pending.delete(returned.call);
    const status = isFields(returned.value) ? returned.value['status'] : undefined;
    const { invoked, target, operation } = attempt;
    const ended = { invoked, target, operation, returned, status };
    if (returned.method === 'ask') this.#checkRequest(ended);
    else this.#checkCall(ended);
  }

  // ---- store-recovers ----

  #checkRequest(request: EndedAttempt): void {
    const { operation, status, invoked, returned } = request;
    const kind = operation.op === 'get' ? 'read' : 'write';
    const id = `${kind} ${operation.key}`;
    if (status === 'ok') return void this.#failedRequests.delete(id);
    const owners = this.#findOwners(operation.key);
    if (!owners || (status === undefined && returned.at - invoked.at < MAX_REPLY_TIME)) return;
    const failed = [...(this.#failedRequests.get(id) ?? []), request].filter(
      (one) => one.invoked.at >= owners.since + MAX_CALL_TIME,
    );
    this.#failedRequests.set(id, failed);
    const byServer = owners.servers.map((server) => failed.filter((one) => one.target === server));
    if (byServer.some(({ length }) => length < MIN_FAILURES_PER_SERVER)) return;
    const latest = byServer.flatMap((all) => all.slice(-1));
    const blamed = latest.find((one) => one.status !== 'not-leader') ?? latest[0];
    if (!blamed) return;
    const text =
      `No server executes a ${kind} of key ${formatKey(operation.key)}, although a majority has ` +
      `been connected for ${formatMs(returned.at - owners.since)}: ` +
      `${latest.map(describeFailure).join(', ')}. The limit is ${formatMs(MAX_CALL_TIME)}.`;
    const evidence = latest
      .toSorted((a, b) => a.returned.at - b.returned.at)
      .map((one) =>
        cite(one.returned, `${formatOperation(one.operation)} fails: ${describeFailure(one)}`),
      );
    this.#context.report('store-recovers', blamed.target, text, evidence);
  }

  // ---- clerk-recovers ----

  /**
   * Returns when the faults ended for a key's servers. Returns undefined, which suspends the time
   * limit, while a server is isolated: a clerk may spend seconds waiting for that server.
   */
  #findCalmSince(key: Key): Millis | undefined {
    return this.#isolations > 0 ? undefined : this.#findOwners(key)?.since;
  }

  /**
   * Requires a call to return within `limit` of its start or of the last fault, whichever is later.
   * This covers clients that have received `session-expired`, which `calls-succeed` doesn't check.
   */
  #expectReturn(call: Attempt, expiry: EventOf<'deliver'>, limit: Millis): void {
    const { invoked, operation } = call;
    const { node } = invoked;
    // Stop if the call has ended, or if a newer expiry has scheduled its own check.
    if (!this.#pending.has(invoked.call) || this.#expiries.get(node) !== expiry) return;
    const now = this.#context.now();
    const remaining = Math.max(invoked.at, this.#findCalmSince(operation.key) ?? now) + limit - now;
    if (remaining > 0.01)
      return this.#context.after(remaining, () => this.#expectReturn(call, expiry, limit));
    // A restart creates new clerks, which know nothing of an earlier expiry.
    const knowsExpiry = expiry.life === invoked.life;
    const whose = knowsExpiry ? `${node} received session-expired, and its` : `${node}'s`;
    const text =
      `${whose} ${formatOperation(operation)} has been pending ` +
      `for ${formatMs(now - invoked.at)}. On a calm network, the limit is ` +
      `${formatMs(MAX_CALL_TIME)}.`;
    const evidence = [
      ...(knowsExpiry ? [cite(expiry, `receives session-expired from ${expiry.from}`)] : []),
      cite(invoked, `calls ${formatOperation(operation)}`),
      proof(now, node, 'the call is still pending'),
    ].toSorted((a, b) => a.at - b.at);
    this.#context.report('clerk-recovers', node, text, evidence);
  }

  #checkCall(call: EndedAttempt): void {
    const { invoked, operation, status, target } = call;
    // A failure doesn't count while other calls are pending, because their clerks could keep
    // evicting this clerk's session.
    if (status === 'ok' || timeLimitOf(call) < MAX_CALL_TIME || this.#pending.size > 0) {
      this.#failedCalls = [];
      return;
    }
    const since = this.#findCalmSince(operation.key) ?? Infinity;
    this.#failedCalls = [...this.#failedCalls, call].filter(
      (one) =>
        isSameTarget(one, call) && one.operation.key === operation.key && one.invoked.at >= since,
    );
    if (this.#failedCalls.length < MAX_UNKNOWN_CALLS) return;
    const text =
      `${invoked.node}'s clerk ${target} returned unknown ${MAX_UNKNOWN_CALLS} times in a row, ` +
      'although the network was calm and there were no other calls.';
    const evidence = this.#failedCalls.map((one) =>
      cite(one.returned, `${formatOperation(one.operation)} returns unknown`),
    );
    this.#context.report('clerk-recovers', invoked.node, text, evidence);
  }
}

const timeLimitOf = ({ invoked }: Attempt): Millis =>
  (invoked.args[2] as CallOptions).within ?? DEADLINE;

const isSameTarget = (a: Attempt, b: Attempt): boolean =>
  a.invoked.node === b.invoked.node && a.target === b.target;

const describeFailure = ({ target, status }: EndedAttempt): string =>
  typeof status === 'string' ? `${target} replied ${status}` : `${target} did not reply`;
