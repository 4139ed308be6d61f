/** Checks that servers don't evict a session too early. */
import type { EventOf, Plain, RpcMessage } from '#harness';
import type { Index } from '#lab3';
import type { Session } from '../../../../../labs/lab4-kv/types.ts';
import { formatOperation } from '../../story/labels.ts';
import { operationsIn, parseAssignedId } from '../../story/wire.ts';
import { cite, formatMs, isFields } from '../../../../kit/values.ts';
import { ifTimed } from '../../../../kit/if-timed.ts';
import type { Evidence } from '../../../../kit/monitor.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { AppliedEntry, ReplyEvent, RunFacts, RunWatcher } from '../facts/run-facts.ts';
import { RegistrationTracker } from './registration-tracker.ts';
import { identifySession } from './session-rules.ts';

const RULES = ['keeps-recent-sessions'] as const;
type Context = RuleContext<typeof RULES>;

export const evictionRules = {
  rules: RULES,
  watch(context: Context, facts: RunFacts): RunWatcher {
    const rule = new EvictionRule(context, facts);
    return {
      onEvent(event) {
        rule.received.observe(event);
        if (event.type === 'send') rule.observeRegistration(event);
      },
      onFirstApplied: (entry) => rule.recordEntry(entry),
      onReply: (event) => rule.checkReply(event),
    };
  },
};

/** A session may be evicted once this many others have been used more recently. */
const MIN_KEPT_SESSIONS = 20;

/** A server's confirmation that a session was used, at log index `index` or later. */
type SessionUse = { readonly index: Index; readonly proof: Evidence };
/** The sessions that a log entry may have used or opened. */
type EntryUses = {
  readonly index: Index;
  readonly clients: readonly string[];
  readonly registrations: number;
};

class EvictionRule extends RulesWithFacts<Context, RunFacts> {
  /** The RegisterClient requests that servers have received. */
  readonly received = new RegistrationTracker(this.facts);
  /** The latest confirmed use of each session, by client ID. */
  readonly #confirmed = new Map<string, SessionUse>();
  /** The index of each request's first entry. Late duplicates don't count as using the session. */
  readonly #firstEntries = new Map<string, Index>();
  /** The highest applied index when each RegisterClient request was sent, by call number. */
  readonly #registering = new Map<number, Index>();
  /** Maps each client ID to a log index that was applied before the client registered. */
  readonly #registeredAfter = new Map<string, Index>();
  readonly #uses: EntryUses[] = [];

  observeRegistration(event: EventOf<'send'>): void {
    const { message } = event;
    const { kind, method, call = 0 } = (message ?? {}) as Partial<RpcMessage>;
    if (method !== 'RegisterClient') return;
    if (kind === 'rpc') return void this.#registering.set(call, this.facts.lastApplied);
    const clientId = parseAssignedId(message);
    const index = this.#registering.get(call);
    if (index === undefined || clientId === undefined) return;
    this.#registeredAfter.set(clientId, index);
    this.#confirm(clientId, index, cite(event, `registers client ${clientId}`));
  }

  #confirm(clientId: string, index: Index, evidence: Evidence): void {
    if (index >= (this.#confirmed.get(clientId)?.index ?? 0))
      this.#confirmed.set(clientId, { index, proof: evidence });
  }

  recordEntry({ index, command }: AppliedEntry): void {
    const sessions = sessionsIn(command);
    for (const session of sessions)
      if (!this.#firstEntries.has(identifySession(session)))
        this.#firstEntries.set(identifySession(session), index);
    const clients = sessions.map(({ clientId }) => clientId);
    this.#uses.push({ index, clients, registrations: countRegistrations(command) });
  }

  checkReply({ request, reply, event }: ReplyEvent): void {
    const { session, server, operation } = request;
    if (!session) return;
    const { clientId } = session;
    if (reply.status === 'ok') {
      const index = this.#firstEntries.get(identifySession(session)) ?? 0;
      return this.#confirm(
        clientId,
        index,
        cite(event, `confirms ${formatOperation(operation)} for client ${clientId}`),
      );
    }
    if (reply.status !== 'session-expired') return;
    const last = this.#confirmed.get(clientId);
    const others = this.#countSessionsAfter(last?.index ?? 0, clientId);
    if (others >= MIN_KEPT_SESSIONS) return;
    const since = last
      ? `since it was last used${ifTimed(` at ${formatMs(last.proof.at)}`)}`
      : 'so far';
    const text =
      `${server} replied session-expired to client ${clientId}, but at most ${others} other ` +
      `sessions have been used ${since}. A server must keep the last ${MIN_KEPT_SESSIONS}.`;
    this.report('keeps-recent-sessions', server, text, [
      ...(last ? [last.proof] : []),
      cite(event, `replies session-expired to ${formatOperation(operation)}`),
    ]);
  }

  /** Returns an upper bound on how many other sessions were opened or used after `index`. */
  #countSessionsAfter(index: Index, but: string): number {
    const older = new Set<string>();
    const newer = new Set<string>();
    let registrations = 0;
    let firstIndex = index + 1;
    for (const use of this.#uses.toReversed()) {
      // Include the session's own entry: in a batch, other requests may have followed it.
      if (use.index < index || (use.index === index && !use.clients.includes(but))) break;
      firstIndex = use.index;
      registrations += use.registrations;
      for (const client of use.clients)
        if (client !== but) (this.#isNewerThan(index, client) ? newer : older).add(client);
    }
    // Either count alone can be too low: a command can encode registrations in any way, and a
    // server can open a session that no client asked for.
    const received = this.received.countFrom(firstIndex, [but, ...older]);
    return older.size + Math.max(newer.size, registrations, received);
  }

  /** Whether a client registered after `index`, and so is already counted as a registration. */
  #isNewerThan(index: Index, client: string): boolean {
    return (this.#registeredAfter.get(client) ?? -1) >= index;
  }
}

const isRequest = (command: Plain): boolean => isFields(command) && 'operation' in command;

/** Whether a field of a command holds nested commands: it's an array, or it contains a request. */
const isBatch = (part: Plain): boolean => Array.isArray(part) || operationsIn(part).length > 0;

const partsOf = (command: Plain): readonly Plain[] =>
  typeof command === 'object' && command !== null ? Object.values(command) : [];

/** The sessions of the requests that a command holds, at any depth. */
export function sessionsIn(command: Plain): readonly Session[] {
  const inner: Session[] = [];
  for (const part of partsOf(command))
    if (typeof part === 'object') inner.push(...sessionsIn(part));
  if (!isRequest(command)) return inner;
  const { session } = command as unknown as { readonly session?: Session };
  return typeof session?.clientId === 'string' ? [session, ...inner] : inner;
}

/**
 * Estimates the registrations in a command from its shape. Any command or batch item that isn't a
 * request could be one. Anything that looks like metadata, as in `[tag, request]`, doesn't count.
 */
function countRegistrations(command: Plain): number {
  if (isRequest(command)) return operationsIn(command).length > 0 ? 0 : 1;
  const inner = partsOf(command).filter((part) => typeof part === 'object' && part !== null);
  if (inner.length === 0) return Array.isArray(command) ? command.length : 1;
  const requests = inner.filter((part) => operationsIn(part).length > 0);
  const counted = requests.length > 0 && !Array.isArray(command) ? inner.filter(isBatch) : inner;
  return counted.reduce<number>((sum, part) => sum + countRegistrations(part), 0);
}
