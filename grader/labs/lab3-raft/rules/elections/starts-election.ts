/**
 * Checks that a server without a leader starts an election in time. Figure 2 resets the timer only
 * on hearing from the leader, granting a vote or starting an election.
 */
import type { Millis } from '#harness';

import type { RuleContext } from '../rule-texts.ts';
import { citeArrival } from '../cite-events.ts';
import { cite, formatMs, proof } from '../../../../kit/values.ts';
import { RulesWithFacts } from '../../../../kit/rules.ts';
import type { ServerMoment } from '../facts/challenge-history.ts';
import { mustStartElections } from '../facts/configurations.ts';
import type { DeliveredRequest, NodeEvent } from '../facts/requests.ts';
import type { RunFacts } from '../facts/run-facts.ts';
import type { RunWatcher } from '../facts/run-watcher.ts';
import type { ServerState } from '../facts/server-state.ts';
import { LONGEST_TIMEOUT, MAX_WAIT } from '../wire/wire.ts';

const RULES = ['starts-election'] as const;
type Context = RuleContext<typeof RULES>;

/**
 * The last event that may have reset the election timer. `refused` is the last request that the
 * server refused, which shouldn't reset the timer.
 */
type Wait = ServerMoment & {
  readonly life: number;
  /** Undefined if the wait began when the server started. */
  readonly event?: NodeEvent;
  readonly text: string;
  refused?: DeliveredRequest | undefined;
};

export const startsElectionRule = { rules: RULES, watch };

function watch(context: Context, facts: RunFacts): RunWatcher {
  const rule = new StartsElectionRule(context, facts);
  return {
    onRequest: ({ method, args, at, event }, server) => {
      if (method !== 'RequestVote' || server.campaigns.has(args.term)) return;
      rule.check(server, at);
      rule.reset(server, event, 'starts an election');
    },
    onRequestDelivered: (delivery, server) => {
      const { request, isStale, at, event } = delivery;
      const wait = rule.check(server, at);
      if (request.method === 'RequestVote' || isStale) wait.refused = delivery;
      else rule.reset(server, event, 'receives a message from its leader');
    },
    onChallengeDelivered: (server, at) => void rule.check(server, at),
    onReply: ({ server, method, reply, event }) => {
      if (method === 'RequestVote' && reply.voteGranted) rule.reset(server, event, 'grants a vote');
    },
  };
}

class StartsElectionRule extends RulesWithFacts<Context, RunFacts> {
  readonly #waits = new Map<ServerState, Wait>();

  reset(server: ServerState, event: NodeEvent, text: string): Wait {
    const { at } = event;
    const wait = { at, awake: server.awakeTime(at), life: server.life, event, text };
    this.#waits.set(server, wait);
    return wait;
  }

  check(server: ServerState, at: Millis): Wait {
    const known = this.#waits.get(server);
    const wait =
      known?.life === server.life
        ? known
        : { at: server.startedAt, awake: server.awakeAtStart, life: server.life, text: 'starts' };
    if (wait !== known) this.#waits.set(server, wait);
    if (at - wait.at <= MAX_WAIT) return wait;
    if (!mustStartElections(server, this.facts.members)) return wait;
    const since = findLastReset(server, wait);
    if (!since) return wait;
    // Use the slowest clock rate, since correcting a clock doesn't shorten a sleep in progress.
    const slowest = server.clock.slowestSince(server.startedAt);
    if ((server.awakeTime(at) - since.awake) * slowest > MAX_WAIT) this.#report(server, since, at);
    return wait;
  }

  #report(server: ServerState, since: Wait, at: Millis): void {
    const { id, challenges } = server;
    const { refused, event } = since;
    const events = [event ? cite(event, since.text) : server.citeStart(since.text)];
    const isAsked = (challenges.lastAskedAt ?? 0) > since.at;
    let cause = isAsked
      ? ' Meanwhile it received a PreVote, and refusing one must not reset the timer.'
      : '';
    if (refused) {
      const { method } = refused.request;
      events.push(citeArrival(refused));
      cause =
        method === 'RequestVote'
          ? ' Meanwhile it received a RequestVote, which resets the timer only if the vote is ' +
            'granted, even if the term is newer.'
          : ` Meanwhile it received ${method} from an older term, which doesn't reset the timer.`;
    }
    const text =
      `${id} went ${formatMs(at - since.at)} without hearing from a leader, granting a vote or ` +
      `starting an election. The longest allowed election timeout is ${LONGEST_TIMEOUT} ms.`;
    const now = proof(at, id, 'has been waiting since then');
    this.report('starts-election', id, text + cause, [...events, now]);
  }
}

/**
 * Finds the last timer reset, including pre-votes, transfers and stepping down. Returns undefined
 * if the server may still be the leader.
 */
function findLastReset(server: ServerState, wait: Wait): Wait | undefined {
  const { leadingTerm, receivedTerms, challenges, campaigns } = server;
  let last = wait;
  if (leadingTerm > 0 && !campaigns.has(leadingTerm + 1)) {
    const newer = receivedTerms.find(({ term }) => term > leadingTerm);
    if (!newer) return undefined;
    const { at, awake, term, source } = newer;
    if (at > last.at)
      last = { ...wait, at, awake, event: source.event, text: `learns of newer term ${term}` };
  }
  const { possibleReset } = challenges;
  if (possibleReset && possibleReset.at > last.at)
    last = { ...wait, ...possibleReset, text: 'takes part in a pre-vote or a transfer' };
  if (last.refused && last.refused.at <= last.at) return { ...last, refused: undefined };
  return last;
}
