/**
 * few-messages, few-bytes: what a scenario allows for all requests of a run, and what was sent more
 * often than it was worth. Options: `messages` and `bytes`, of all servers together;
 * `unanswered`, requests that a server repeats hastily to another that does not answer, beside the
 * heartbeats; `twins`, heartbeats that follow on the same one.
 */
import type { Millis, NodeId } from '#harness';
import type { Evidence, MonitorContext } from '../../../../kit/monitor.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { Index, Term } from '../../../../../labs/lab3-raft/types.ts';
import { formatMs, proof, isFields } from '../../../../kit/values.ts';
import { describeRefusal, describeRequest } from '../texts/descriptions.ts';
import type { SentRequest } from '../facts/requests.ts';
import { followerKey, type ServerState } from '../facts/server-state.ts';
import type { DeliveredReply, RunWatcher } from '../facts/run-watcher.ts';
import { HEARTBEAT_INTERVAL } from './wire.ts';

const RULES = ['few-messages', 'few-bytes'] as const;
type Context = RuleContext<typeof RULES>;

/** What a scenario allows; without a number, anything. */
export const readLimit = ({ options }: Pick<MonitorContext, 'options'>, name: string): number =>
  Number(options[name] ?? Infinity);

export const messageBudgetRules = { rules: RULES, watch };

function watch(context: Context): RunWatcher[] {
  return [totalsRule(context), unansweredRequestsRule(context), duplicateHeartbeatRule(context)];
}

// ---- All requests of a run ----

/** Entries that were sent to a server that had acknowledged them. */
type ResentEntries = {
  readonly request: SentRequest;
  readonly first: Index;
  readonly last: Index;
  readonly acknowledgedAt: Millis;
  /** The last reply that had come from that server. */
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
  return { request, first: prevLogIndex + 1, last, acknowledgedAt: ack.at };
}

const resentCount = (again: ResentEntries | undefined): number =>
  again ? again.last - again.first + 1 : 0;

function totalsRule(context: Context): RunWatcher {
  const [messages, bytes] = [readLimit(context, 'messages'), readLimit(context, 'bytes')];
  if (messages === Infinity && bytes === Infinity) return {};
  const sent = new Map<NodeId, number>();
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
      const again = findResentEntries(request, server);
      if (!again || resentCount(again) <= resentCount(longest)) return;
      const reason = lastReplies.get(followerKey(server, request.args.term, request.to));
      longest = { ...again, ...(reason && { reason }) };
    },
    onSend: ({ node, message, bytes: more, at }) => {
      if (!isFields(message) || message['kind'] !== 'rpc') return;
      count++;
      size += more;
      sent.set(node, (sent.get(node) ?? 0) + 1);
      if (count <= messages && size <= bytes) return;
      const [most, often] = [...sent].toSorted((a, b) => b[1] - a[1])[0] ?? [node, count];
      const now = proof(
        at,
        most,
        `has sent ${often} of ${count} requests, more than any other server`,
      );
      const text =
        `The servers have sent more than ${messages} requests, which is the limit. ${most} has ` +
        `sent ${often} of them.`;
      if (count > messages) context.report('few-messages', most, text, [now]);
      if (size > bytes) reportTooManyBytes(context, bytes, most, longest, now);
    },
  };
}

function reportTooManyBytes(
  { report }: Context,
  bytes: number,
  most: NodeId,
  again: ResentEntries | undefined,
  now: Evidence,
): void {
  const text = `The servers have sent more than ${bytes} bytes of requests, which is the limit`;
  if (!again)
    return report('few-bytes', most, `${text}; ${most} has sent the most requests.`, [now]);
  const { request, first, last, acknowledgedAt, reason } = again;
  const isRefusal = reason?.method === 'AppendEntries' && !reason.reply.success;
  const refusal = isRefusal
    ? [
        proof(
          reason.at,
          request.from,
          `learns that ${request.to} refuses, ${describeRefusal(reason.reply)}`,
        ),
      ]
    : [];
  const isOld = isRefusal && reason.request.at < acknowledgedAt;
  const why = isOld
    ? ` The cause was a late refusal of an older AppendEntries, which ${request.from} had sent ` +
      `${formatMs(acknowledgedAt - reason.request.at)} before the acknowledgment.`
    : '';
  const { from, to } = request;
  const [what, them] =
    first === last ? [`Entry ${first} was`, 'it'] : [`Entries ${first} to ${last} were`, 'them'];
  report(
    'few-bytes',
    from,
    `${text}. ${what} sent to ${to} again, although ${to} had acknowledged ${them}.${why}`,
    [
      proof(acknowledgedAt, from, `learns that ${to} has entries up to ${last}, or more`),
      ...refusal,
      proof(request.at, from, `${describeRequest(request)}, to ${to}`),
    ],
  );
}

// ---- A server that does not answer ----

/** Heartbeats may be three times as frequent as necessary. */
const HASTY = HEARTBEAT_INTERVAL / 3;

/** The same for two requests if the later one repeats the earlier one, or its first entry. */
const describeContent = (request: SentRequest): string =>
  request.method === 'AppendEntries' && request.args.entries.length > 0
    ? `from entry ${request.args.prevLogIndex + 1}`
    : describeRequest(request);

type Silence = { repeated: number; readonly since: Millis; readonly sent: Map<string, Millis> };

/** A new entry may leave immediately, however many are on their way. Only repeating it is hasty. */
function unansweredRequestsRule(context: Context): RunWatcher {
  const most = readLimit(context, 'unanswered');
  if (most === Infinity) return {};
  const waiting = new Map<string, Silence>();
  return {
    onReplyDelivered: ({ server, from, request }) =>
      void waiting.delete(followerKey(server, request.args.term, from)),
    onRequest: (request, server) => {
      const { to, at, args } = request;
      const line = followerKey(server, args.term, to);
      const wait = waiting.get(line) ?? { repeated: 0, since: at, sent: new Map() };
      waiting.set(line, wait);
      const content = describeContent(request);
      const before = wait.sent.get(content) ?? -Infinity;
      wait.sent.set(content, at);
      if (at - before >= HASTY) return;
      wait.repeated++;
      const allowed = most + Math.floor((at - wait.since) / HASTY);
      if (wait.repeated <= allowed) return;
      const text =
        `${to} has not replied since ${formatMs(wait.since)}. In these ` +
        `${formatMs(at - wait.since)}, ${server.id} has repeated ${wait.repeated} requests to it ` +
        `less than ${formatMs(HASTY)} after sending them. The limit here is ${allowed}.`;
      context.report('few-messages', server.id, text, [
        proof(wait.since, server.id, `sends to ${to}, and receives no reply from then on`),
        proof(at, server.id, `${describeRequest(request)}, to ${to}`),
      ]);
    },
  };
}

// ---- The same heartbeat again ----

function duplicateHeartbeatRule(context: Context): RunWatcher {
  const most = readLimit(context, 'twins');
  if (most === Infinity) return {};
  const last = new Map<string, { readonly text: string; readonly at: Millis }>();
  const refusals = new Map<string, number>();
  let count = 0;
  return {
    onReplyDelivered: ({ server, from, request, method, reply }) => {
      const line = followerKey(server, request.args.term, from);
      // A reply may be a reason to ask again.
      last.delete(line);
      if (method === 'AppendEntries' && !reply.success)
        refusals.set(line, (refusals.get(line) ?? 0) + 1);
    },
    onRequest: (request, server) => {
      const { method, args, to, at } = request;
      if (method !== 'AppendEntries') return;
      const line = followerKey(server, args.term, to);
      const before = last.get(line);
      const text = describeRequest(request);
      last.set(line, { text, at });
      if (before?.text !== text || at - before.at > 0.4 * HEARTBEAT_INTERVAL) return;
      if (++count <= most) return;
      const said =
        `${server.id} has sent the same heartbeat twice within ${formatMs(at - before.at)}, ` +
        `and has done so ${count} times. So two parts of the program send heartbeats.` +
        (describeVoteGap(server, args.term, at - before.at) ||
          describeRefusals(to, refusals.get(line)));
      context.report('few-messages', server.id, `${said} The limit here is ${most}.`, [
        proof(before.at, server.id, `${text}, to ${to}`),
        proof(at, server.id, `${text}, to ${to}`),
      ]);
    },
  };
}

/** Whether two votes arrived with the same distance as two heartbeats. Begins with a space. */
function describeVoteGap({ campaigns }: ServerState, term: Term, gap: Millis): string {
  const votes = [...(campaigns.get(term)?.granted ?? [])];
  const [, ...later] = votes;
  const twin = later.findIndex(
    ([, { at }], i) => Math.abs(at - (votes[i]?.[1].at ?? 0) - gap) < 0.01,
  );
  if (twin < 0) return '';
  const [one, other] = [votes[twin]?.[0], later[twin]?.[0]];
  return ` The votes of ${one} and ${other} also arrived ${formatMs(gap)} apart.`;
}

const describeRefusals = (from: NodeId, count = 0): string =>
  count === 0 ? '' : ` ${from} had refused ${count} AppendEntries of this leader before.`;
