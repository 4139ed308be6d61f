/** What a clerk does when its session is forgotten. */
import type { Millis } from '#harness';
import { formatOperation } from '../../story/labels.ts';
import { cite } from '../../../../kit/values.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { ReplyEvent, RunWatcher } from '../facts/run-facts.ts';
import { identifyOperation, type StoreCall } from '../facts/store-calls.ts';

const RULES = ['opens-new-session'] as const;

/** A clerk may ignore the reply to an attempt that it has abandoned, but not again and again. */
const MAX_IGNORED_REPLIES = 2;

export const expiryRules = {
  rules: RULES,
  watch({ report }: RuleContext<typeof RULES>): RunWatcher {
    /** By client name: the last session-expired reply, and how many came one after another. */
    const expiries = new Map<string, ReplyEvent & { readonly count: number }>();
    /** By client: when a call last ran out of time. Nobody need look at its replies afterwards. */
    const timeouts = new Map<string, Millis>();
    const identify = ({ client, operation }: Pick<StoreCall, 'client' | 'operation'>): string =>
      `${client} ${identifyOperation(operation)}`;
    return {
      onCallEnded(call, at) {
        if (call.status === 'unknown') timeouts.set(identify(call), at);
      },
      onReplyDelivered(delivered) {
        const { request, reply } = delivered;
        const { session } = request;
        if (!session || reply.status !== 'session-expired') return;
        const { at = -1, count = 0 } = expiries.get(session.clientId) ?? {};
        if (Math.max(at, timeouts.get(identify(request)) ?? -1) < request.at)
          expiries.set(session.clientId, { ...delivered, count: count + 1 });
      },
      // Requests that were sent at the same time as the one that failed are on their way already.
      onRequest({ client, session, operation, server, at, event }) {
        const expiry = session && expiries.get(session.clientId);
        if (!expiry || at <= expiry.at) return;
        const hasEndedCall = timeouts.get(identify(expiry.request)) === expiry.at;
        if (!hasEndedCall && expiry.count <= MAX_IGNORED_REPLIES) return;
        const text =
          `${client} sent ${formatOperation(operation)} as client ${session.clientId} after it ` +
          'had received session-expired for that session. No server will execute the request.';
        report('opens-new-session', client, text, [
          cite(expiry.event, `receives session-expired from ${expiry.request.server}`),
          cite(event, `sends ${formatOperation(operation)} to ${server} in the same session`),
        ]);
      },
    };
  },
};
