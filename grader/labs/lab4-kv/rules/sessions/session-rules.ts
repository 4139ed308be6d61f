/** Checks that each call has one client ID and sequence number, and gets one consistent result. */
import type { NodeId } from '#harness';
import type { Session, Value } from '../../../../../labs/lab4-kv/types.ts';
import { formatOperation, formatReply, formatValue } from '../../story/labels.ts';
import { cite } from '../../../../kit/values.ts';
import { Rules } from '../../../../kit/rules.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { ReplyEvent, RunFacts, RunWatcher } from '../facts/run-facts.ts';
import {
  calledProof,
  describeCall,
  identifyOperation,
  returnedProof,
  type SentRequest,
  type StoreCall,
} from '../facts/store-calls.ts';

const RULES = ['one-number-per-call', 'repeats-first-answer', 'returns-own-answer'] as const;
type Context = RuleContext<typeof RULES>;

export const sessionRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher {
  const numbers = new NumberRules(context);
  const answers = new AnswerRule(context);
  return {
    onCall: (call) => numbers.recordCall(call),
    onRequest: (request) => numbers.checkRequest(request),
    onReply: (event) => facts.isOutdated(event.request) || numbers.checkReply(event),
    onReplyDelivered(event) {
      numbers.recordExpiry(event);
      answers.recordReply(event);
    },
    onCallEnded(call) {
      numbers.recordEnd(call);
      answers.checkCall(call);
    },
  };
}

const formatSession = ({ clientId, sequenceNum }: Session): string =>
  `client ${clientId}, sequence number ${sequenceNum}`;
export const identifySession = ({ clientId, sequenceNum }: Session): string =>
  `${clientId} ${sequenceNum}`;

const isSameOperation = (
  one: Pick<StoreCall, 'operation'>,
  other: Pick<StoreCall, 'operation'>,
): boolean => identifyOperation(one.operation) === identifyOperation(other.operation);

// ---- one-number-per-call, repeats-first-answer ----

class NumberRules extends Rules<Context> {
  readonly #bySession = new Map<string, SentRequest>();
  readonly #byWrite = new Map<string, SentRequest>();
  /** How many times the scenario has called each operation. */
  readonly #callCounts = new Map<string, number>();
  /** The clerks' pending writes, as "client operation" strings. */
  readonly #openWrites = new Set<string>();
  /** The client IDs for which a clerk has received `session-expired`. */
  readonly #expired = new Set<string>();
  readonly #firstAnswers = new Map<string, ReplyEvent & { readonly answer: Value }>();

  recordCall({ client, operation, askedServer }: StoreCall): void {
    const id = identifyOperation(operation);
    this.#callCounts.set(id, (this.#callCounts.get(id) ?? 0) + 1);
    if (askedServer === undefined && operation.op !== 'get')
      this.#openWrites.add(`${client} ${id}`);
  }

  recordEnd({ client, operation }: StoreCall): void {
    this.#openWrites.delete(`${client} ${identifyOperation(operation)}`);
  }

  recordExpiry({ request, reply }: ReplyEvent): void {
    if (reply.status === 'session-expired' && request.session)
      this.#expired.add(request.session.clientId);
  }

  checkRequest(request: SentRequest): void {
    const { session } = request;
    if (!session) return this.#checkNumbered(request);
    this.#checkOtherCall(request, session);
    this.#checkOtherNumber(request, session);
  }

  #checkNumbered({ client, server, operation, event }: SentRequest): void {
    if (!this.#openWrites.has(`${client} ${identifyOperation(operation)}`)) return;
    const what = `${formatOperation(operation)} to ${server} without a session`;
    const text = `${client} sent ${what}, so no server could recognize a retry as a duplicate.`;
    this.report('one-number-per-call', client, text, [cite(event, `sends ${what}`)]);
  }

  /**
   * Checks that no other call has used this client ID and sequence number. A request sent after a
   * client restart always counts as a different call.
   */
  #checkOtherCall(request: SentRequest, session: Session): void {
    const { client, life, operation } = request;
    const before = this.#bySession.get(identifySession(session));
    if (!before) return void this.#bySession.set(identifySession(session), request);
    const isSameCall =
      before.client === client && before.life === life && isSameOperation(before, request);
    if (isSameCall) return;
    const when = before.client === client && before.life !== life ? ' before the restart' : '';
    const text =
      `${client} sent ${formatOperation(operation)} as ${formatSession(session)}. ` +
      `${before.client} had already used that pair for ` +
      `${formatOperation(before.operation)}${when}.`;
    this.#report(before, request, text);
  }

  /**
   * Checks that a retry reuses the original client ID and sequence number. Retries are recognized
   * by their operation, so this only covers writes that the scenario issues exactly once.
   */
  #checkOtherNumber(request: SentRequest, session: Session): void {
    const { client, operation } = request;
    const id = identifyOperation(operation);
    if (operation.op === 'get' || this.#callCounts.get(id) !== 1) return;
    const before = this.#byWrite.get(id);
    if (!before?.session) return void this.#byWrite.set(id, request);
    if (identifySession(before.session) === identifySession(session)) return;
    // If the write was already executed in the expired session, other rules catch the duplicate.
    if (this.#expired.has(before.session.clientId)) return void this.#byWrite.set(id, request);
    const text =
      `${client} sent ${formatOperation(operation)} as ${formatSession(before.session)}, and ` +
      `retried it as ${formatSession(session)}. No server can tell that this is one call.`;
    this.#report(before, request, text);
  }

  #report(before: SentRequest, now: SentRequest, text: string): void {
    const describe = (one: SentRequest) =>
      cite(
        one.event,
        `sends ${formatOperation(one.operation)} to ${one.server} as ` +
          (one.session ? formatSession(one.session) : 'nobody'),
      );
    this.report('one-number-per-call', now.client, text, [describe(before), describe(now)]);
  }

  /**
   * Checks that all `ok` replies to one write agree. Reads are exempt: they have no side
   * effects, so a server may execute them again.
   */
  checkReply(event: ReplyEvent): void {
    const { request, reply } = event;
    const { session, operation, server } = request;
    if (!session || reply.status !== 'ok' || operation.op === 'get') return;
    const first = this.#firstAnswers.get(identifySession(session));
    if (!first) {
      this.#firstAnswers.set(identifySession(session), { ...event, answer: reply.answer });
      return;
    }
    if (first.answer === reply.answer || !isSameOperation(first.request, request)) return;
    const text =
      `The first reply to ${describeCall(request)} was "${formatReply(first.reply)}", but ` +
      `${server} replied "${formatReply(reply)}" to a duplicate.`;
    this.report('repeats-first-answer', server, text, [
      cite(first.event, `replies: ${formatReply(first.reply)}`),
      cite(event.event, `replies to the duplicate: ${formatReply(reply)}`),
    ]);
  }
}

// ---- returns-own-answer ----

/** An answer that a client has received. */
type ReceivedAnswer = ReplyEvent & { readonly answer: Value };

class AnswerRule extends Rules<Context> {
  readonly #received = new Map<NodeId, ReceivedAnswer[]>();

  recordReply(event: ReplyEvent): void {
    const { reply, request } = event;
    if (reply.status !== 'ok') return;
    const answers = this.#received.get(request.client) ?? [];
    answers.push({ ...event, answer: reply.answer });
    this.#received.set(request.client, answers);
  }

  checkCall(call: StoreCall): void {
    const { client, life, status, answer, askedServer } = call;
    if (status !== 'ok' || askedServer !== undefined) return;
    const isOwn = ({ request, answer: received }: ReceivedAnswer): boolean =>
      request.life === life &&
      request.at >= call.at &&
      received === answer &&
      isSameOperation(request, call);
    // Search from the end, since the match is nearly always the latest reply.
    if (this.#received.get(client)?.findLast(isOwn)) return;
    const found = answer === undefined ? 'undefined' : formatValue(answer);
    const text =
      `${describeCall(call)} returned ${found}, but the clerk had not ` +
      'received an ok reply to this call with that `answer`.';
    this.report('returns-own-answer', client, text, [
      calledProof(call),
      returnedProof(call, `the clerk returns: found ${found}`),
    ]);
  }
}
