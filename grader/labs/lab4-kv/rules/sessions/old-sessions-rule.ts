/**
 * Checks that servers evict old sessions. `snapshot-is-small` can miss a server that keeps them
 * all, because each session takes so little space.
 */
import type { Index } from '#lab3';
import type { Evidence } from '../../../../kit/monitor.ts';
import { cite } from '../../../../kit/values.ts';
import { Rules } from '../../../../kit/rules.ts';
import { formatOperation } from '../../story/labels.ts';
import { sessionsIn } from './eviction-rules.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { AppliedEntry, ReplyEvent, RunWatcher } from '../facts/run-facts.ts';
import { identifySession } from './session-rules.ts';

const RULES = ['forgets-old-sessions'] as const;
type Context = RuleContext<typeof RULES>;

export const oldSessionsRule = {
  rules: RULES,
  watch(context: Context): RunWatcher {
    const rule = new OldSessionsRule(context);
    return {
      onFirstApplied: (entry) => rule.recordEntry(entry),
      onReply: (event) => rule.checkReply(event),
    };
  },
};

/** Twice as many sessions as a server is required to keep. */
const MAX_KEPT_SESSIONS = 40;

/**
 * The log indexes of the first and last requests executed in a session. The server must have kept
 * the session throughout this range.
 */
type Span = { readonly from: Index; readonly to: Index; readonly proof: Evidence };

class OldSessionsRule extends Rules<Context> {
  /** The index of each request's first entry, by client ID and sequence number. */
  readonly #entries = new Map<string, Index>();
  /** Keyed by client ID. */
  readonly #spans = new Map<string, Span>();

  recordEntry({ index, command }: AppliedEntry): void {
    for (const session of sessionsIn(command)) {
      const id = identifySession(session);
      if (!this.#entries.has(id)) this.#entries.set(id, index);
    }
  }

  checkReply({ request: { session, server, operation }, reply, event }: ReplyEvent): void {
    const index = session && this.#entries.get(identifySession(session));
    if (!session || index === undefined || reply.status !== 'ok') return;
    const { clientId } = session;
    const answers = cite(
      event,
      `replies ok to ${formatOperation(operation)} from client ${clientId}`,
    );
    const before = this.#spans.get(clientId);
    if (before && before.to >= index) return;
    this.#spans.set(clientId, { from: index, proof: answers, ...before, to: index });
    const known = before ? this.#findConcurrentSessions() : [];
    const [oldest] = known;
    if (!oldest || known.length <= MAX_KEPT_SESSIONS) return;
    const text =
      `The servers kept ${known.length} sessions at once: each was in use both before and after ` +
      `entry ${known.at(-1)?.from}. The limit is ${MAX_KEPT_SESSIONS}.`;
    this.report('forgets-old-sessions', server, text, [oldest.proof, answers]);
  }

  /**
   * Returns the largest set of sessions kept at once, sorted by first use. Returns an empty list if
   * there are too few sessions to exceed the limit.
   */
  #findConcurrentSessions(): readonly Span[] {
    const spans = [...this.#spans.values()].filter(({ from, to }) => to > from);
    if (spans.length <= MAX_KEPT_SESSIONS) return [];
    const ordered = spans.toSorted((one, other) => one.from - other.from);
    const groups = ordered.map((last) =>
      ordered.filter(({ from, to }) => from <= last.from && to > last.from),
    );
    return groups.toSorted((one, other) => other.length - one.length)[0] ?? [];
  }
}
