/** That a server forgets sessions: those of a snapshot are too short to count them by its size. */
import type { Index } from '#lab3';
import type { Evidence } from '../../../../kit/monitor.ts';
import { cite } from '../../../../kit/values.ts';
import { Rules } from '../../../../kit/rules.ts';
import { formatOperation } from '../../story/labels.ts';
import { sessionsIn } from './memory-rules.ts';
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

/** Twice as many as must be kept. */
const MAX_KEPT_SESSIONS = 40;

/** A session was known from this entry to that one, because both were executed in it. */
type Span = { readonly from: Index; readonly to: Index; readonly proof: Evidence };

class OldSessionsRule extends Rules<Context> {
  /** By client and number: the first entry. */
  readonly #entries = new Map<string, Index>();
  /** By client. */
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
    const known = before ? this.#findKnownTogether() : [];
    const [oldest] = known;
    if (!oldest || known.length <= MAX_KEPT_SESSIONS) return;
    const text =
      `The servers kept ${known.length} sessions at once: each was in use both before and after ` +
      `entry ${known.at(-1)?.from}. The limit is ${MAX_KEPT_SESSIONS}.`;
    this.report('forgets-old-sessions', server, text, [oldest.proof, answers]);
  }

  /** The most sessions that were known after one entry, by their first use. */
  #findKnownTogether(): readonly Span[] {
    const spans = [...this.#spans.values()].filter(({ from, to }) => to > from);
    if (spans.length <= MAX_KEPT_SESSIONS) return [];
    const ordered = spans.toSorted((one, other) => one.from - other.from);
    const groups = ordered.map((last) =>
      ordered.filter(({ from, to }) => from <= last.from && to > last.from),
    );
    return groups.toSorted((one, other) => other.length - one.length)[0] ?? [];
  }
}
