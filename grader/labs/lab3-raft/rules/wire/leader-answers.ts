/** Checks that `status` is accurate and that a leader accepts proposals. */
import type { EventOf, Millis, Plain } from '#harness';
import type { Term } from '../../../../../labs/lab3-raft/types.ts';
import type { RuleContext } from '../rule-texts.ts';
import { citeRequest } from '../cite-events.ts';
import { cite, formatMs, formatResult, isFields, toText } from '../../../../kit/values.ts';
import { ifTimed } from '../../../../kit/if-timed.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import type { EventMoment, ServerMoment } from '../facts/challenge-history.ts';
import type { NodeEvent, SentRequest } from '../facts/requests.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import type { RunWatcher } from '../facts/run-watcher.ts';
import type { ServerState } from '../facts/server-state.ts';
import { ELECTION_TIMEOUT_MAX, HEARTBEAT_INTERVAL } from './wire.ts';

const RULES = ['reports-status', 'accepts-proposals'] as const;
type Context = RuleContext<typeof RULES>;

/** How long after stepping down a server may still send requests that it had prepared. */
const MAX_TIME_TO_STOP: Millis = 2 * HEARTBEAT_INTERVAL;
/** How long a leader may refuse proposals after a transfer begins. */
const MAX_TRANSFER_TIME: Millis = 1.2 * ELECTION_TIMEOUT_MAX;

/**
 * A call that a server answered by saying that it isn't the leader. This becomes a violation if the
 * server goes on acting as leader in the same term.
 */
type Denial = EventMoment & {
  readonly rule: (typeof RULES)[number];
  readonly life: number;
  readonly term: Term;
  readonly answer: string;
  readonly cause: string;
};

export const leaderAnswerRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher {
  const rules = new LeaderAnswerRules(context, facts);
  return {
    onStatus: (server, value, event) => rules.checkStatus(server, value, event),
    onProposalRefused: (server, command, event) => rules.recordRefusal(server, command, event),
    onRequest: (request, server) => {
      if (request.method !== 'RequestVote') rules.checkDenial(request, server);
    },
  };
}

const ownTimeSince = (server: ServerState, since: ServerMoment, at: Millis): Millis =>
  (server.awakeTime(at) - since.awake) * server.clock.slowestSince(server.startedAt);

class LeaderAnswerRules extends RulesWithFacts<Context, RunFacts> {
  readonly #denials = new Map<ServerState, Denial>();

  checkStatus(server: ServerState, value: Plain, event: EventOf<'return'>): void {
    const { id, knownTerm, campaigns } = server;
    const answer = `status returns ${formatResult(event)}`;
    const report = (why: string): void =>
      this.report('reports-status', id, `On ${id}, ${answer}, but ${why}.`, [cite(event, answer)]);
    const { term, isLeader } = isFields(value) ? value : { term: null, isLeader: null };
    if (typeof term !== 'number' || typeof isLeader !== 'boolean')
      return report('term must be a number and isLeader must be a boolean');
    if (term < knownTerm) return report(`${id} had already reached term ${knownTerm}`);
    if (!isLeader) return this.#recordDenial(server, event, { rule: 'reports-status', answer });
    const votes = 1 + (campaigns.get(term)?.granted.size ?? 0);
    if (votes < this.facts.majority && !this.facts.members)
      report(`${id} hasn't received a majority of votes in term ${term} since it started`);
  }

  recordRefusal(server: ServerState, command: Plain, event: NodeEvent): void {
    const { at } = event;
    // If membership can change, a leader may be refusing a change or about to leave the cluster.
    if (this.facts.members) return;
    const { transfer } = server.challenges;
    if (transfer && ownTimeSince(server, transfer, at) <= MAX_TRANSFER_TIME) return;
    const cause = transfer
      ? ` transferLeadership was last called ${formatMs(at - transfer.at)} earlier. A transfer ` +
        `ends after ${ELECTION_TIMEOUT_MAX} ms, or when the leader steps down.`
      : '';
    const answer = `propose returns undefined for the command ${toText(command)}`;
    this.#recordDenial(server, event, { rule: 'accepts-proposals', answer, cause });
  }

  #recordDenial(
    server: ServerState,
    event: NodeEvent,
    { cause = '', ...said }: Pick<Denial, 'rule' | 'answer'> & { readonly cause?: string },
  ): void {
    const { life, leadingTerm: term } = server;
    const earlier = this.#denials.get(server);
    if (term === 0 || server.newestHeardTerm > term) return;
    if (earlier?.life === life && earlier.term === term) return;
    const { at } = event;
    const awake = server.awakeTime(at);
    this.#denials.set(server, { ...said, cause, life, term, at, awake, event });
  }

  checkDenial(request: SentRequest, server: ServerState): void {
    const denial = this.#denials.get(server);
    const { id, life } = server;
    if (denial?.life !== life || denial.term !== request.args.term) return;
    if (ownTimeSince(server, denial, request.at) <= MAX_TIME_TO_STOP) return;
    const { rule, term, at, answer, cause, event } = denial;
    const text =
      `On ${id}, ${answer}${ifTimed(` at ${formatMs(at)}`)}, although ${id} ` +
      `leads term ${term} both before ` +
      'and after that.';
    this.report(rule, id, text + cause, [
      ...server.citeLeading(term),
      cite(event, answer),
      citeRequest(request),
    ]);
  }
}
