/** Checks that a leader sends heartbeats right after its election, and then regularly (§5.2). */
import type { Millis, NodeId } from '#harness';
import type { Evidence } from '../../../../kit/monitor.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { Term } from '../../../../../labs/lab3-raft/types.ts';
import { citeRequest } from '../cite-events.ts';
import { cite, formatMs, joinNames } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import type { NodeEvent, SentRequest } from '../facts/requests.ts';
import type { ServerState } from '../facts/server-state.ts';
import type { AcceptedProposal, DeliveredReply, RunWatcher } from '../facts/run-watcher.ts';
import { readLimit } from '../wire/message-budgets.ts';
import { HEARTBEAT_INTERVAL } from '../wire/wire.ts';

const RULES = ['sends-heartbeats'] as const;
type Context = RuleContext<typeof RULES>;

/** How long a leader may go without sending anything to a follower. */
const MAX_SILENCE = 3 * HEARTBEAT_INTERVAL;
/**
 * A heartbeat is late after this much silence, which leaves a margin for leaders that poll a timer.
 * A scenario's `lateHeartbeats` option limits how many heartbeats in a row may be late.
 */
const MAX_USUAL_SILENCE = 1.7 * HEARTBEAT_INTERVAL;
/** A new leader that stays silent this long is probably waiting for its heartbeat timer. */
const MAX_FIRST_HEARTBEAT_DELAY = 0.6 * HEARTBEAT_INTERVAL;
/** A leader has no reason to step down if a majority has replied within this time. */
const RECENT_REPLY_TIME = 2 * HEARTBEAT_INTERVAL;
/**
 * The first heartbeat is checked only if the election was won within this time. A slower candidate
 * may already be about to start another election.
 */
const RECENT_CAMPAIGN_TIME = 4 * HEARTBEAT_INTERVAL;

/**
 * How far back to look for a slow clock. If the leader went to sleep while its clock was slow, its
 * next heartbeat is late even if the clock has since been corrected.
 */
const MAX_EARLIER_SLEEP = 10 * HEARTBEAT_INTERVAL;

/** A simulation time, and the server's `awakeTime` at that point. */
type ServerMoment = { readonly at: Millis; readonly awakeTime: Millis };
/**
 * The leader's last request to a follower. `hadMajority` is true if a majority had recently
 * replied, so that the leader had no reason to step down.
 */
type LastSentRequest = ServerMoment & {
  readonly request: SentRequest;
  readonly hadMajority: boolean;
  answered?: ServerMoment & { readonly event: NodeEvent };
};

/** A server that leads, or has the votes to lead. */
class Leadership {
  readonly server: ServerState;
  readonly life: number;
  readonly term: Term;
  readonly lastSentTo = new Map<NodeId, LastSentRequest>();
  readonly lastReplyFrom = new Map<NodeId, Millis>();
  readonly lateInARow = new Map<NodeId, number>();
  refusal: Evidence | undefined;

  constructor(server: ServerState, term: Term) {
    this.server = server;
    this.life = server.life;
    this.term = term;
  }

  /** Whether the server is running, hasn't restarted, and hasn't heard of a newer term. */
  get hasContinued(): boolean {
    const { server, life, term } = this;
    return server.isAwake && server.life === life && server.newestHeardTerm <= term;
  }

  /**
   * Returns how long the server has been running since the given moment, assuming its slowest
   * recent clock rate. Returns 0 if it had a long pause: a paused leader sees no replies, so it is
   * allowed to step down.
   */
  ownTimeSince({ at, awakeTime }: ServerMoment, now: Millis): Millis {
    const own = this.server.awakeTime(now) - awakeTime;
    return now - at - own > HEARTBEAT_INTERVAL
      ? 0
      : own * this.server.clock.slowestSince(at - MAX_EARLIER_SLEEP);
  }
}

export const heartbeatRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher {
  const rules = new HeartbeatRules(context, facts);
  return {
    onRequest: (request, server) => {
      // If membership can change, this rule can't tell which servers need heartbeats.
      if (facts.members) return;
      if (request.method !== 'RequestVote') rules.recordSentRequest(request, server);
      else if (!server.campaigns.has(request.args.term))
        rules.checkNeedlessCampaign(server, request.args.term, citeRequest(request), 'an election');
    },
    onPreVote: (server, term, event) => {
      const now = cite(event, `requests pre-votes for term ${term}`);
      if (!facts.members) rules.checkNeedlessCampaign(server, term, now, 'a pre-vote');
    },
    onReplyDelivered: (delivered) => {
      if (!facts.members) rules.recordReply(delivered);
    },
    onProposalAccepted: (accepted) => rules.recordProposal(accepted),
  };
}

class HeartbeatRules extends RulesWithFacts<Context, RunFacts> {
  #leadership: Leadership | undefined;
  #lastProposal: AcceptedProposal | undefined;

  #leadershipOf(server: ServerState, term: Term): Leadership | undefined {
    if (term > (this.#leadership?.term ?? 0)) this.#leadership = new Leadership(server, term);
    const leadership = this.#leadership;
    return leadership?.term === term && leadership.server === server ? leadership : undefined;
  }

  recordProposal(accepted: AcceptedProposal): void {
    this.#lastProposal = accepted;
  }

  recordSentRequest(request: SentRequest, server: ServerState): void {
    const { to, at, args } = request;
    const leadership = this.#leadershipOf(server, args.term);
    if (!leadership) return;
    this.#checkInterval(leadership, request);
    const hadMajority = this.#hasMajoritySince(leadership, at - RECENT_REPLY_TIME);
    leadership.lastSentTo.set(to, { at, awakeTime: server.awakeTime(at), request, hadMajority });
  }

  #hasMajoritySince({ lastReplyFrom }: Leadership, since: Millis): boolean {
    let servers = 1;
    for (const at of lastReplyFrom.values()) servers += Number(at >= since);
    return servers >= this.facts.majority;
  }

  /** Checks the gap between a follower's reply and the leader's next request to that follower. */
  #checkInterval(leadership: Leadership, request: SentRequest): void {
    const { from, to, at } = request;
    const last = leadership.lastSentTo.get(to);
    if (!last?.answered) return;
    const { answered } = last;
    const exceeds = (limit: Millis): boolean =>
      at - answered.at > limit && leadership.ownTimeSince(answered, at) > limit;
    const late = exceeds(MAX_USUAL_SILENCE) ? (leadership.lateInARow.get(to) ?? 0) + 1 : 0;
    leadership.lateInARow.set(to, late);
    if (!exceeds(MAX_SILENCE) && late <= readLimit(this.context, 'lateHeartbeats')) return;
    const text =
      `${from} leads term ${leadership.term}, but sent nothing to ${to} for ` +
      `${formatMs(at - last.at)}, although ${to} had replied. A heartbeat is due every ` +
      `${HEARTBEAT_INTERVAL} ms.${this.#describeSilence(leadership, last.at, at)}`;
    this.report('sends-heartbeats', from, text, [
      citeRequest(last.request),
      cite(last.answered.event, `receives ${to}'s reply`),
      citeRequest(request),
    ]);
  }

  recordReply({ server, from, request, method, reply, at, event }: DeliveredReply): void {
    const { term } = request.args;
    if (reply.term !== term) return;
    if (method === 'RequestVote') {
      if (reply.voteGranted) this.#expectFirstHeartbeat(server, term, from, event);
      return;
    }
    const leadership = this.#leadershipOf(server, term);
    leadership?.lastReplyFrom.set(from, at);
    const last = leadership?.lastSentTo.get(from);
    if (last?.request === request) last.answered ??= { at, awakeTime: server.awakeTime(at), event };
    if (leadership && method === 'AppendEntries' && !reply.success)
      leadership.refusal = cite(event, `receives an AppendEntries refusal from ${from}`);
  }

  // ---- After the election ----

  #expectFirstHeartbeat(server: ServerState, term: Term, from: NodeId, event: NodeEvent): void {
    const { at } = event;
    const campaign = server.campaigns.get(term);
    if (!campaign || server.knownTerm > term || at - campaign.at > RECENT_CAMPAIGN_TIME) return;
    const { majority, serverNames } = this.facts;
    const voters = new Set([server.id, ...campaign.granted.keys(), from]);
    if (voters.size < majority || campaign.granted.size + 1 >= majority) return;
    const leadership = this.#leadershipOf(server, term);
    const won = { at, awakeTime: server.awakeTime(at) };
    for (const voter of voters) if (voter !== server.id) leadership?.lastReplyFrom.set(voter, at);
    this.context.after(1.5 * MAX_FIRST_HEARTBEAT_DELAY, () => {
      const now = this.context.now();
      if (
        !leadership?.hasContinued ||
        leadership.ownTimeSince(won, now) < MAX_FIRST_HEARTBEAT_DELAY ||
        leadership.lastSentTo.size > 0
      )
        return;
      const text =
        `${server.id} has ${voters.size} of ${serverNames.length} votes in term ${term} ` +
        `(${[...voters].join(', ')}), which is a majority, but ${formatMs(now - at)} later ` +
        `${server.id} still hasn't sent an AppendEntries.`;
      const first = cite(event, `receives ${from}'s vote, which makes a majority`);
      this.report('sends-heartbeats', server.id, text, [first]);
    });
  }

  // ---- During the term ----

  /** Blames the leader if `by` starts an election or a pre-vote because heartbeats have stopped. */
  checkNeedlessCampaign(by: ServerState, newTerm: Term, now: Evidence, what: string): void {
    const { at } = now;
    const leadership = this.#leadership;
    if (!leadership?.hasContinued || newTerm <= leadership.term) return;
    const { server, term } = leadership;
    const last = by === server ? this.#lastSent(leadership) : leadership.lastSentTo.get(by.id);
    if (!last?.hadMajority || leadership.ownTimeSince(last, at) <= MAX_SILENCE) return;
    // A leader may wait 120 ms for a reply, and step down meanwhile if it hears from no majority.
    if (!last.answered && !this.#hasMajoritySince(leadership, last.at)) return;
    const { refusal } = leadership;
    const ended = refusal && refusal.at >= (this.#lastSent(leadership)?.at ?? 0);
    const refused = ended ? [refusal] : [];
    const why =
      refused.length > 0 ? " A refusal in the leader's own term is no reason to stop leading." : '';
    const to = by === server ? 'any follower' : by.id;
    const text =
      `${server.id} leads term ${term} and has seen no newer term, but it has sent nothing to ` +
      `${to} for ${formatMs(at - last.at)}. Now ${by.id} starts ${what}.${why}` +
      this.#describeSilence(leadership, last.at, at);
    this.report('sends-heartbeats', server.id, text, [citeRequest(last.request), ...refused, now]);
  }

  /**
   * Describes what else the leader did while its heartbeat was overdue, and which followers hadn't
   * replied. The text begins with a space.
   */
  #describeSilence(
    { server, lastSentTo, lastReplyFrom }: Leadership,
    since: Millis,
    now: Millis,
  ): string {
    const requests = [...lastSentTo.values()].map(({ request }) => request);
    const sent = Map.groupBy(
      requests.filter(({ at }) => at > since),
      ({ method }) => method,
    );
    const proposal = this.#lastProposal;
    const unanswered = requests
      .filter(({ to, at }) => (lastReplyFrom.get(to) ?? 0) < at)
      .map(({ to, at }) => `${to} (sent ${at === now ? 'just now' : `${formatMs(now - at)} ago`})`);
    const did = [
      ...(proposal?.server === server && proposal.at > since ? ['accepted a proposal'] : []),
      ...[...sent].map(
        ([method, all]) => `sent ${method} to ${joinNames(all.map(({ to }) => to))}`,
      ),
    ];
    const meanwhile =
      did.length === 0 ? '' : ` During that silence, ${server.id} ${did.join(' and ')}.`;
    const waiting = `${server.id} has no reply yet to its last request to ${joinNames(unanswered)}`;
    return unanswered.length === 0 ? meanwhile : `${meanwhile} ${waiting}.`;
  }

  #lastSent({ lastSentTo }: Leadership): LastSentRequest | undefined {
    return [...lastSentTo.values()].toSorted((a, b) => b.at - a.at)[0];
  }
}
