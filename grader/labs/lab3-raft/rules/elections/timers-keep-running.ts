/**
 * Detects a server whose election or heartbeat timer has stopped. That is a liveness bug, whereas a
 * late timer breaks only an efficiency rule. Every incoming message restarts this rule's deadline,
 * so a server that merely resets its timer too often isn't reported.
 */
import type { Millis } from '#harness';
import { cite, formatMs, proof } from '../../../../kit/values.ts';
import type { ServerMoment } from '../facts/challenge-history.ts';
import { mustStartElections } from '../facts/configurations.ts';
import type { NodeEvent } from '../facts/requests.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import type { RunWatcher } from '../facts/run-watcher.ts';
import type { ServerState } from '../facts/server-state.ts';
import type { RuleContext } from '../rule-texts.ts';
import { LONGEST_TIMEOUT } from '../wire/wire.ts';

const RULES = ['timers-keep-running'] as const;
const MAX_SILENCE: Millis = 3 * LONGEST_TIMEOUT;

type Activity = ServerMoment & { readonly text: string; readonly event: NodeEvent | undefined };

function watch(context: RuleContext<typeof RULES>, facts: RunFacts): RunWatcher {
  const activities = new Map<ServerState, Activity>();
  const findLastActivity = (server: ServerState): Activity => {
    const last = activities.get(server);
    const { startedAt: at, awakeAtStart: awake, startEvent: event } = server;
    return last && last.at > at ? last : { at, awake, event, text: 'starts' };
  };
  const check = (server: ServerState): void => {
    const { id, clock, startedAt } = server;
    const [last, now] = [findLastActivity(server), context.now()];
    if (!server.isUp || now - last.at <= MAX_SILENCE) return;
    // Use the slowest clock rate, since correcting a clock doesn't shorten a sleep in progress.
    if ((server.awakeTime(now) - last.awake) * clock.slowestSince(startedAt) <= MAX_SILENCE) return;
    if (!mustStartElections(server, facts.members)) return;
    const text =
      `${id} heard from no other server for ${formatMs(now - last.at)}, but it neither started ` +
      `an election nor sent a heartbeat. The longest allowed timeout is ${LONGEST_TIMEOUT} ms.`;
    context.report('timers-keep-running', id, text, [
      last.event ? cite(last.event, last.text) : proof(last.at, id, last.text),
      proof(now, id, 'has sent no request since then'),
    ]);
  };
  const record = (server: ServerState, text: string, event?: NodeEvent): void => {
    check(server);
    const at = context.now();
    activities.set(server, { at, awake: server.awakeTime(at), text, event });
  };
  return {
    onRequest: ({ method, event }, server) => record(server, `sends ${method}`, event),
    onPreVote: (server, _, event) => record(server, 'sends PreVote', event),
    onRequestDelivered: ({ request, event }, server) =>
      record(server, `receives ${request.method}`, event),
    onReplyDelivered: ({ server, event }) => record(server, 'receives a reply', event),
    onChallengeDelivered: (server) => record(server, 'takes part in a pre-vote or a transfer'),
    onCalm: () => facts.world.nodes.forEach(check),
  };
}

export const timersKeepRunningRule = { rules: RULES, watch };
