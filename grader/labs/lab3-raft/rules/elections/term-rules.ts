/**
 * Terms: who leads one, who must have heard of a newer one, and what replies say of them (§5.1).
 */
import type { Millis } from '#harness';
import type { Evidence } from '../../../../kit/monitor.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { Term } from '../../../../../labs/lab3-raft/types.ts';
import { formatMs, proof } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import { describeReply, describeRequest, describeDiskVote } from '../texts/descriptions.ts';
import {
  describeTermArrival,
  describeTermSource,
  describeVoteRefusal,
} from '../progress/explain-cause.ts';
import type { ServerState } from '../facts/server-state.ts';
import { checkVoteOnDisk } from './vote-rules.ts';
import type { SentReply, RunWatcher } from '../facts/run-watcher.ts';

const RULES = [
  'step-down',
  'restores-from-disk',
  'election-safety',
  'new-term',
  'leader-votes',
  'refuses-old-terms',
  'reply-term',
  'adopts-newer-term',
  'term-durable',
  'vote-durable',
] as const;
type Context = RuleContext<typeof RULES>;

/**
 * So long, of its own time, a server may go on with what it had begun before it heard; by its own
 * clock: who sleeps while it is slow sleeps longer, and sleeps on when it is right again.
 */
const MAX_TIME_IN_OLD_TERM: Millis = 30;
const MAX_EARLIER_SLEEP: Millis = 1000;

/** Something that only the leader, or a candidate, of a term does. */
type TermAction = {
  readonly server: ServerState;
  readonly term: Term;
  readonly at: Millis;
  readonly text: () => string;
};

export const termRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher {
  const rules = new TermRules(context, facts);
  return {
    onRequest: (request, server) => {
      const { method, args, at, to } = request;
      const text = () => `${describeRequest(request)}, to ${to}`;
      const act = { server, term: args.term, at, text };
      rules.checkAct(act);
      if (method !== 'RequestVote' && !server.termsLedInThisLife.has(args.term))
        rules.checkNewLeader(act);
    },
    onProposalAccepted: ({ server, at, proposed: { index, term } }) => {
      const act = {
        server,
        term,
        at,
        text: () => `propose returns index ${index} in term ${term}`,
      };
      rules.checkAct(act);
      if (!server.termsLedInThisLife.has(term)) rules.checkNewLeader(act);
    },
    onReply: (reply) => rules.checkReply(reply),
  };
}

class TermRules extends RulesWithFacts<Context, RunFacts> {
  // ---- restores-from-disk, step-down ----

  checkAct({ server, term, at, text }: TermAction): void {
    const { id } = server;
    const now = proof(at, id, text);
    this.#checkRestoredTerm(server, term, now);
    const newerTerm = server.receivedTerms.find((one) => one.term > term);
    const since = newerTerm && server.awakeTime(at) - newerTerm.awake;
    if (!newerTerm || since === undefined || since <= MAX_TIME_IN_OLD_TERM) return;
    if (since <= MAX_TIME_IN_OLD_TERM / server.clock.slowestSince(newerTerm.at - MAX_EARLIER_SLEEP))
      return;
    const said =
      `${id} still acts in term ${term}, although it received ` +
      `${describeTermSource(newerTerm)} with term ${newerTerm.term}, ${formatMs(since)} ago ` +
      'by its own clock.';
    const first = proof(newerTerm.at, id, describeTermArrival(newerTerm));
    this.report('step-down', id, said, [first, now]);
  }

  #checkRestoredTerm({ id, diskAtStart, startedAt }: ServerState, term: Term, now: Evidence): void {
    if (term >= diskAtStart.term) return;
    const saved = diskAtStart.term;
    const text = `${id} acts in term ${term}, but its disk said term ${saved} when it started.`;
    const began = proof(startedAt, id, `starts; its disk says: ${describeDiskVote(diskAtStart)}`);
    this.report('restores-from-disk', id, text, [began, now]);
  }

  // ---- Somebody begins to lead ----

  checkNewLeader({ server, term, at, text }: TermAction): void {
    const { id } = server;
    const now = proof(at, id, text);
    this.#checkVotes(server, term, now);
    const before = this.facts.leaders.leaderOf(term)?.event;
    if (before && before.node !== id) {
      const said = `Both ${before.node} and ${id} lead term ${term}.`;
      const first = proof(before.at, before.node, `leads term ${term}`);
      this.report('election-safety', id, said, [first, now]);
    }
    const life = server.ledTerms.get(term);
    if (life !== undefined && life !== server.life) {
      const said = `${id} led term ${term} before its restart, and leads the same term again.`;
      const began = proof(server.startedAt, id, 'restarts');
      this.report('new-term', id, said, [began, now]);
    }
    const own = { term, candidate: id, does: 'counts its own vote' };
    checkVoteOnDisk(server, own, [now], this.context);
  }

  #checkVotes(server: ServerState, term: Term, now: Evidence): void {
    const { id, leadingTerm, campaigns } = server;
    const { majority, serverNames } = this.facts;
    const campaign = campaigns.get(term);
    const votes = new Set([id, ...(campaign?.granted.keys() ?? [])]);
    if (votes.size >= majority) return;
    const voters = [...votes].join(', ');
    const text =
      `${id} leads term ${term} with ${votes.size} of ${serverNames.length} votes (${voters}). A ` +
      `majority is ${majority}.`;
    const asks = campaign
      ? [...campaign.granted].map(([voter, { at }]) =>
          proof(at, id, `learns that ${voter} votes for it`),
        )
      : [];
    const began = campaign ? [proof(campaign.at, id, `asks for votes in term ${term}`)] : [];
    this.report('leader-votes', id, text, [...began, ...asks.slice(0, 2), now]);
    if (campaign || leadingTerm === 0 || leadingTerm > term) return;
    const newerTerm = server.receivedTerms.find((one) => one.term >= term);
    const source = newerTerm ? `, which it knows from ${describeTermSource(newerTerm)}` : '';
    const said =
      `${id} led term ${leadingTerm}, and continues as leader in term ${term}${source}, without ` +
      'an election.';

    const arrival = newerTerm ? [proof(newerTerm.at, id, describeTermArrival(newerTerm))] : [];
    this.report('step-down', id, said, [...server.citeLeading(leadingTerm), ...arrival, now]);
  }

  // ---- reply-term, adopts-newer-term, refuses-old-terms, term-durable ----

  checkReply(reply: SentReply): void {
    const { server, delivery, at } = reply;
    const { id } = server;
    const { request, knownTerm, isStale } = delivery;
    const { term } = reply.reply;
    const came = proof(
      delivery.at,
      id,
      () => `${describeRequest(request)}, arrives from ${request.from}`,
    );
    const now = proof(at, id, () => `${describeReply(reply)}, with term ${term}`);
    const tell = (rule: (typeof RULES)[number], text: string): void =>
      this.report(rule, id, text, [came, now]);
    const yes = isPositiveReply(reply);
    this.#checkRestoredTerm(server, term, now);
    if (isStale && yes)
      tell(
        'refuses-old-terms',
        `${id} knew term ${knownTerm}, but accepts a request of term ${request.args.term}.`,
      );
    if (term < knownTerm)
      tell('reply-term', `${id} knew term ${knownTerm}, but replies with term ${term}.`);
    else if (yes && reply.method === 'RequestVote' && term < request.args.term)
      tell(
        'reply-term',
        `${id} votes in term ${request.args.term}, but replies with term ${term}.`,
      );
    const exempt = request.method === 'RequestVote' && !yes && this.context.options['stickiness'];
    if (term < request.args.term && !exempt)
      tell(
        'adopts-newer-term',
        `${id} received a request of term ${request.args.term}, but replies with term ${term}.` +
          (request.method === 'RequestVote' && !yes
            ? describeVoteRefusal(server, delivery, this.facts.members)
            : ''),
      );
    const brings = request.method === 'AppendEntries' && request.args.entries.length > 0;
    if (brings && yes && server.disk.term < request.args.term)
      tell(
        'term-durable',
        `${id} accepts entries in term ${request.args.term}, but its disk says: ` +
          `${describeDiskVote(server.disk)}.`,
      );
  }
}

function isPositiveReply({ method, reply }: SentReply): boolean {
  if (method === 'RequestVote') return reply.voteGranted;
  return method === 'AppendEntries' && reply.success;
}
