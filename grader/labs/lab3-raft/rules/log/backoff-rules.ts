/**
 * Detects repeated refusals of one prevLogIndex. Either the leader isn't lowering nextIndex, or the
 * follower is refusing an entry that its snapshot covers.
 */
import type { Millis, NodeId } from '#harness';
import type { AppendEntriesArgs, Index } from '../../../../../labs/lab3-raft/types.ts';
import type { Evidence } from '../../../../kit/monitor.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import { citeRequest } from '../cite-events.ts';
import { cite, formatMs } from '../../../../kit/values.ts';
import { ifTimed } from '../../../../kit/if-timed.ts';
import type { LastSuccesses } from '../facts/last-successes.ts';
import type { NodeEvent, SentRequest } from '../facts/requests.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import type { DeliveredReply, SentReply } from '../facts/run-watcher.ts';
import { followerKey, type ServerState } from '../facts/server-state.ts';
import { describeNeededSnapshot, describeRefusedEntry } from '../progress/explain-cause.ts';
import type { RuleContext } from '../rule-texts.ts';
import { describeRefusal, formatPosition as position } from '../texts/descriptions.ts';
import { HEARTBEAT_INTERVAL } from '../wire/wire.ts';

type Context = RuleContext<readonly ['accepts-matching-entries', 'next-index-backs-off']>;

/** The number of separate refusals of one prevLogIndex that triggers a violation. */
const MAX_REFUSALS = 7;

function describeInstalled(follower: NodeId, installed: Index | undefined, asked: Index): string {
  if (installed === undefined || installed >= asked) return '';
  return (
    ` The last snapshot that ${follower} has acknowledged ends at entry ${installed}. ` +
    'Which index does your leader record when that reply arrives, and can nextIndex still decrease?'
  );
}

function describeHint(conflictIndex: Index | undefined, prevLogIndex: Index): string {
  if (conflictIndex === undefined || conflictIndex <= prevLogIndex) return '';
  return (
    ` The refusal's conflictIndex, ${conflictIndex}, doesn't point to an earlier entry. How does ` +
    'your follower compute that hint?'
  );
}

const describeLastSuccess = (follower: NodeId, success: { at: Millis; index: Index }): string =>
  ` ${follower}'s last acknowledgment${ifTimed(`, at ${formatMs(success.at)},`)} proves only ` +
  `entries up to ${success.index}. Which lines can raise matchIndex or nextIndex beyond that?`;

export class BackoffRules extends RulesWithFacts<Context, RunFacts> {
  readonly #refused = new Map<string, { count: number; at: Millis; first: NodeEvent }>();
  readonly #lastRefusalTimes = new Map<string, Millis>();
  /** Each follower's last reply that refused a prevLogIndex inside its own snapshot. */
  readonly #coveredRefusals = new Map<NodeId, SentReply>();
  /** Snapshots in flight, by `followerKey`: the send time and the number of refusals since. */
  readonly #installing = new Map<string, { readonly at: Millis; refused: number }>();
  /** The index of the last acknowledged snapshot, by `followerKey`. */
  readonly #installed = new Map<string, Index>();
  /** The requests with entries that haven't arrived. */
  readonly #undelivered = new Set<SentRequest>();
  readonly #successes: LastSuccesses;

  constructor(context: Context, facts: RunFacts, successes: LastSuccesses) {
    super(context, facts);
    this.#successes = successes;
  }

  /**
   * With a snapshot in flight, the leader can't back off any further, so its requests are treated
   * as heartbeats until the follower replies.
   */
  recordRequest(request: SentRequest, server: ServerState): void {
    const { method, to, args, at } = request;
    if (method === 'InstallSnapshot')
      this.#installing.set(followerKey(server, args.term, to), { at, refused: 0 });
    if (method === 'AppendEntries' && args.entries.length > 0) this.#undelivered.add(request);
  }

  recordDelivery(request: SentRequest): void {
    this.#undelivered.delete(request);
  }

  /**
   * Whether the leader has sent the refused entry since `since`, in a request that didn't arrive.
   * A leader that pipelines then assumes again that the follower has the entry.
   */
  #hasLostEntry({ to, args: { term } }: SentRequest, index: Index, since: Millis): boolean {
    return [...this.#undelivered].some((sent) => {
      if (sent.method !== 'AppendEntries' || sent.to !== to || sent.at < since) return false;
      const { prevLogIndex, entries } = sent.args;
      return (
        sent.args.term === term && prevLogIndex < index && index <= prevLogIndex + entries.length
      );
    });
  }

  recordReply(sent: SentReply): void {
    const { server, method, reply, delivery } = sent;
    const { request } = delivery;
    if (method !== 'AppendEntries' || request.method !== method || reply.success) return;
    if (request.args.prevLogIndex < server.view.base.index && !delivery.isStale)
      this.#coveredRefusals.set(server.id, sent);
  }

  /**
   * Whether a refused request was probably just a heartbeat sent while a snapshot was in flight.
   * Returns false once there have been more refusals than heartbeats could explain.
   */
  #isHeartbeatDuringInstall(link: string, request: SentRequest, now: Millis): boolean {
    const install = this.#installing.get(link);
    if (!install || request.at < install.at) return install !== undefined;
    // Allow heartbeats at up to three times the recommended rate.
    return ++install.refused <= MAX_REFUSALS + (3 * (now - install.at)) / HEARTBEAT_INTERVAL;
  }

  checkBackoff(received: DeliveredReply): void {
    this.#successes.record(received);
    const { server, from, request, method, reply, at, event } = received;
    const link = followerKey(server, request.args.term, from);
    if (request.method === 'InstallSnapshot') {
      this.#installing.delete(link);
      if (reply.term === request.args.term)
        this.#installed.set(link, request.args.lastIncludedIndex);
    }
    if (method !== 'AppendEntries' || request.method !== 'AppendEntries' || reply.success) return;
    const { term, prevLogIndex, prevLogTerm } = request.args;
    if (reply.term !== term || this.#isHeartbeatDuringInstall(link, request, at)) return;
    const isRetry = request.at === this.#lastRefusalTimes.get(link);
    this.#lastRefusalTimes.set(link, at);
    const key = `${link} ${prevLogIndex}`;
    const before = this.#refused.get(key);
    if (!before) return void this.#refused.set(key, { count: 1, at, first: event });
    // Count immediate retries and regular heartbeats, but not bursts of heartbeats for reads.
    if (request.at < before.at + (isRetry ? 0 : HEARTBEAT_INTERVAL / 2)) return;
    before.count++;
    before.at = at;
    if (before.count < MAX_REFUSALS) return;
    if (this.#hasLostEntry(request, prevLogIndex, before.first.at))
      return void this.#refused.delete(key);
    const prev = position({ index: prevLogIndex, term: prevLogTerm });
    const first = cite(before.first, `receives the first refusal of prevLogIndex ${prev}`);
    const last = cite(event, `receives refusal number ${before.count}, ${describeRefusal(reply)}`);
    const { base } = this.facts.server(from).view;
    if (prevLogIndex < base.index) {
      const text =
        `${from} refused ${before.count} AppendEntries with prevLogIndex ${prev}, although ` +
        `its snapshot, which ends at ${position(base)}, covers that entry. What does your ` +
        'follower reply when prevLogIndex is before the start of its log?';
      const sent = this.#coveredRefusals.get(from);
      const refusal = sent ? [cite(sent.event, 'refuses an index that its snapshot covers')] : [];
      return this.report('accepts-matching-entries', from, text, [first, ...refusal, last]);
    }
    this.#reportLeader(received, request.args, before.count, [first, last]);
  }

  #reportLeader(
    { server, from, request, reply, at }: DeliveredReply,
    { term, prevLogIndex, prevLogTerm }: AppendEntriesArgs,
    count: number,
    [first, last]: readonly [Evidence, Evidence],
  ): void {
    const prev = position({ index: prevLogIndex, term: prevLogTerm });
    const installed = this.#installed.get(followerKey(server, term, from));
    const cause =
      describeInstalled(from, installed, prevLogIndex) ||
      describeNeededSnapshot(server, from, prevLogIndex) ||
      describeHint('conflictIndex' in reply ? reply.conflictIndex : undefined, prevLogIndex);
    const success = this.#successes.find(server.id, from, term);
    // If no other cause was found, mention the last entry that the follower acknowledged. The
    // leader could have retried from there.
    const isAhead = !cause && success !== undefined && success.index < prevLogIndex;
    const text =
      `${server.id} kept sending prevLogIndex ${prev} to ${from}` +
      `${ifTimed(` for ${formatMs(at - first.at)}`)}, ` +
      `although ${from} refused it ${count} times.` +
      describeRefusedEntry(this.facts.server(from), prevLogIndex) +
      (isAhead ? describeLastSuccess(from, success) : cause);
    const acknowledgment = isAhead ? this.#successes.prove(server.id, from, success.index) : [];
    // A deposed leader is right to ignore the last refusal, so highlight the first one instead.
    const isDeposed = server.newestHeardTerm > term;
    const focus = acknowledgment[0] ?? (isDeposed ? first : undefined);
    const proof = [...acknowledgment, first, citeRequest(request), last]
      .map((row): Evidence => (row === focus ? { ...row, isFocus: true } : row))
      .toSorted((a, b) => a.at - b.at);
    this.report('next-index-backs-off', server.id, text, proof);
  }
}
