/**
 * Implements few-messages and few-bytes. A scenario sets the limits with these options:
 * - `messages`, `bytes`: the number and total size of all servers' requests.
 * - `budgetPeriod`: how long after the first election those two limits start to grow. From then on
 *   they allow for more heartbeats, since a slower program makes the run longer.
 * - `unanswered`: rapid retries to a server that isn't replying, in addition to heartbeats.
 * - `twins`: AppendEntries requests that closely follow an identical one.
 */
import type { Millis, NodeId } from '#harness';
import type { Evidence, MonitorContext } from '../../../../kit/monitor.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { Index, Term } from '../../../../../labs/lab3-raft/types.ts';
import { citeRequest } from '../cite-events.ts';
import { cite, formatInteger, formatMs, isFields } from '../../../../kit/values.ts';
import { describeRefusal, describeRequest } from '../texts/descriptions.ts';
import type { NodeEvent, SentRequest } from '../facts/requests.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import { followerKey, type ServerState } from '../facts/server-state.ts';
import type { DeliveredReply, RunWatcher } from '../facts/run-watcher.ts';
import { HEARTBEAT_INTERVAL } from './wire.ts';

const RULES = ['few-messages', 'few-bytes'] as const;
type Context = RuleContext<typeof RULES>;

/** Reads a limit from the scenario's options. The default is no limit. */
export const readLimit = ({ options }: Pick<MonitorContext, 'options'>, name: string): number =>
  Number(options[name] ?? Infinity);

export const messageBudgetRules = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher[] {
  return [
    totalsRule(context, facts),
    unansweredRequestsRule(context),
    duplicateHeartbeatRule(context),
  ];
}

// ---- Totals for the run ----

/** Entries that the leader sent again after the follower had acknowledged them. */
type ResentEntries = {
  readonly request: SentRequest;
  readonly first: Index;
  readonly last: Index;
  readonly ack: NodeEvent;
  /** The last reply received from the follower before the resend. */
  readonly reason?: DeliveredReply;
};

function findResentEntries(
  request: SentRequest,
  { knowledge }: ServerState,
): ResentEntries | undefined {
  if (request.method !== 'AppendEntries') return undefined;
  const { term, prevLogIndex, entries } = request.args;
  const ack = knowledge.acksOf(term).get(request.to);
  const last = Math.min(ack?.index ?? 0, prevLogIndex + entries.length);
  if (!ack || last <= prevLogIndex) return undefined;
  return { request, first: prevLogIndex + 1, last, ack: ack.event };
}

const resentCount = (again: ResentEntries | undefined): number =>
  again ? again.last - again.first + 1 : 0;

/** About the size of an AppendEntries without entries. */
const HEARTBEAT_BYTES = 170;

/** The limits after `ledFor` ms with a leader. Step B2 allows twice the heartbeats needed. */
function findLimits(
  context: Context,
  { serverNames }: RunFacts,
  ledFor: Millis,
): { messages: number; bytes: number } {
  const overtime = Math.max(0, ledFor - readLimit(context, 'budgetPeriod'));
  const heartbeats = 2 * (serverNames.length - 1) * Math.ceil(overtime / HEARTBEAT_INTERVAL);
  return {
    messages: readLimit(context, 'messages') + heartbeats,
    bytes: readLimit(context, 'bytes') + heartbeats * HEARTBEAT_BYTES,
  };
}

function totalsRule(context: Context, facts: RunFacts): RunWatcher {
  if (['messages', 'bytes'].every((name) => readLimit(context, name) === Infinity)) return {};
  let ledSince: Millis | undefined;
  const sent = new Map<NodeId, { readonly count: number; readonly last: NodeEvent }>();
  let [count, size] = [0, 0];
  let longest: ResentEntries | undefined;
  const lastReplies = new Map<string, DeliveredReply>();
  return {
    onReplyDelivered: (delivered) =>
      void lastReplies.set(
        followerKey(delivered.server, delivered.request.args.term, delivered.from),
        delivered,
      ),
    onRequest: (request, server) => {
      if (request.method !== 'RequestVote') ledSince ??= request.at;
      const again = findResentEntries(request, server);
      if (!again || resentCount(again) <= resentCount(longest)) return;
      const reason = lastReplies.get(followerKey(server, request.args.term, request.to));
      longest = { ...again, ...(reason && { reason }) };
    },
    onSend: (event) => {
      const { node, message, bytes: more } = event;
      if (!isFields(message) || message['kind'] !== 'rpc') return;
      count++;
      size += more;
      const own = { count: (sent.get(node)?.count ?? 0) + 1, last: event };
      sent.set(node, own);
      const { messages, bytes } = findLimits(context, facts, event.at - (ledSince ?? event.at));
      if (count <= messages && size <= bytes) return;
      const most = [...sent.values()].toSorted((a, b) => b.count - a.count)[0] ?? own;
      const now = cite(most.last, `sends its request number ${most.count}`);
      const text =
        `The servers have sent ${count} requests, ${most.count} of them from ${now.node}. The ` +
        `limit is ${messages}.`;
      if (count > messages) context.report('few-messages', now.node, text, [now]);
      if (size > bytes) reportTooManyBytes(context, size, bytes, longest, now);
    },
  };
}

function reportTooManyBytes(
  { report }: Context,
  size: number,
  limit: number,
  again: ResentEntries | undefined,
  now: Evidence,
): void {
  const text =
    `The servers have sent ${formatInteger(size)} bytes of requests. The limit is ` +
    `${formatInteger(limit)}.`;
  if (!again)
    return report('few-bytes', now.node, `${text} ${now.node} sent the most requests.`, [now]);
  const { request, first, last, ack, reason } = again;
  const { from, to } = request;
  const isRefusal = reason?.method === 'AppendEntries' && !reason.reply.success;
  const refusal = isRefusal
    ? [cite(reason.event, `receives a refusal from ${to}, ${describeRefusal(reason.reply)}`)]
    : [];
  const why =
    isRefusal && reason.request.at < ack.at
      ? ` The last reply that ${from} had received from ${to} refused an older AppendEntries, ` +
        `sent ${formatMs(ack.at - reason.request.at)} before the acknowledgment arrived.`
      : '';
  const [what, them] =
    first === last ? [`Entry ${first} was`, 'it'] : [`Entries ${first} to ${last} were`, 'them'];
  report(
    'few-bytes',
    from,
    `${text} ${what} sent to ${to} again, although ${to} had acknowledged ${them}.${why}`,
    [
      cite(ack, `receives ${to}'s acknowledgment of entry ${last}`),
      ...refusal,
      citeRequest(request),
    ],
  );
}

// ---- Retries to a silent server ----

/**
 * A retry counts as rapid if it comes sooner than this. The value allows heartbeats at three times
 * the recommended rate.
 */
const MIN_RETRY_GAP = HEARTBEAT_INTERVAL / 3;

/** Returns a key for detecting retries. Requests that start with the same entry share a key. */
const describeContent = (request: SentRequest): string =>
  request.method === 'AppendEntries' && request.args.entries.length > 0
    ? `from entry ${request.args.prevLogIndex + 1}`
    : describeRequest(request);

type Silence = {
  repeated: number;
  readonly first: SentRequest;
  readonly sent: Map<string, Millis>;
};

/** Limits rapid retries. New entries may be sent immediately, however many are in flight. */
function unansweredRequestsRule(context: Context): RunWatcher {
  const most = readLimit(context, 'unanswered');
  if (most === Infinity) return {};
  const waiting = new Map<string, Silence>();
  return {
    onReplyDelivered: ({ server, from, request }) =>
      void waiting.delete(followerKey(server, request.args.term, from)),
    onRequest: (request, server) => {
      const { to, at, args } = request;
      const link = followerKey(server, args.term, to);
      const wait = waiting.get(link) ?? { repeated: 0, first: request, sent: new Map() };
      waiting.set(link, wait);
      const content = describeContent(request);
      const before = wait.sent.get(content) ?? -Infinity;
      wait.sent.set(content, at);
      if (at - before >= MIN_RETRY_GAP) return;
      wait.repeated++;
      const allowed = most + Math.floor((at - wait.first.at) / MIN_RETRY_GAP);
      if (wait.repeated <= allowed) return;
      const text =
        `${server.id} has received no reply from ${to} for ${formatMs(at - wait.first.at)}. In ` +
        `that time, ${server.id} resent ${wait.repeated} requests within ` +
        `${Math.ceil(MIN_RETRY_GAP)} ms of the previous copy. The limit is ${allowed}.`;
      context.report('few-messages', server.id, text, [
        cite(wait.first.event, `sends to ${to} and receives no replies from then on`),
        citeRequest(request),
      ]);
    },
  };
}

// ---- Duplicate heartbeats ----

function duplicateHeartbeatRule(context: Context): RunWatcher {
  const most = readLimit(context, 'twins');
  if (most === Infinity) return {};
  const last = new Map<string, { readonly text: string; readonly request: SentRequest }>();
  const refusals = new Map<string, number>();
  let count = 0;
  return {
    onReplyDelivered: ({ server, from, request, method, reply }) => {
      const link = followerKey(server, request.args.term, from);
      // A reply can justify a retry, so the next request isn't a duplicate.
      last.delete(link);
      if (method === 'AppendEntries' && !reply.success)
        refusals.set(link, (refusals.get(link) ?? 0) + 1);
    },
    onRequest: (request, server) => {
      const { method, args, to, at } = request;
      if (method !== 'AppendEntries') return;
      const link = followerKey(server, args.term, to);
      const before = last.get(link);
      const text = describeRequest(request);
      last.set(link, { text, request });
      if (before?.text !== text) return;
      const gap = at - before.request.at;
      if (gap > 0.4 * HEARTBEAT_INTERVAL || ++count <= most) return;
      const said =
        `${server.id} sent the same AppendEntries to ${to} twice within ${formatMs(gap)}. This ` +
        `has happened ${count} times in this run, and the limit is ${most}.` +
        (describeVoteGap(server, args.term, gap) || describeRefusals(to, refusals.get(link)));
      context.report('few-messages', server.id, said, [
        citeRequest(before.request),
        citeRequest(request),
      ]);
    },
  };
}

/**
 * Returns a hint if the gap between two votes equals the gap between the duplicate heartbeats,
 * which suggests that each vote started a heartbeat loop. Begins with a space.
 */
function describeVoteGap({ campaigns }: ServerState, term: Term, gap: Millis): string {
  const votes = [...(campaigns.get(term)?.granted ?? [])];
  const [, ...later] = votes;
  const twin = later.findIndex(
    ([, { at }], i) => Math.abs(at - (votes[i]?.[1].at ?? 0) - gap) < 0.01,
  );
  if (twin < 0) return '';
  const [one, other] = [votes[twin]?.[0], later[twin]?.[0]];
  return ` The votes from ${one} and ${other} also arrived ${formatMs(gap)} apart.`;
}

const describeRefusals = (from: NodeId, count = 0): string =>
  count === 0 ? '' : ` ${from} had refused ${count} AppendEntries from this leader earlier.`;
