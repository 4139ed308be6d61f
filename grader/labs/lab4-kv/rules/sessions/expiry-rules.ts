/** Checks that a clerk stops using a session after it expires. */
import type { Millis } from '#harness';
import { formatOperation } from '../../story/labels.ts';
import { cite } from '../../../../kit/values.ts';
import type { RuleContext } from '../rule-texts.ts';
import type { ReplyEvent, RunWatcher } from '../facts/run-facts.ts';
import { identifyOperation, type StoreCall } from '../facts/store-calls.ts';

const RULES = ['opens-new-session'] as const;

/**
 * How many session-expired replies a clerk may ignore. A few are allowed, because they may answer
 * attempts that the clerk has already abandoned.
 */
const MAX_IGNORED_REPLIES = 2;

export const expiryRules = {
  rules: RULES,
  watch({ report }: RuleContext<typeof RULES>): RunWatcher {
    /** Each client ID's last session-expired reply, and how many attempts in a row got one. */
    const expiries = new Map<string, ReplyEvent & { readonly count: number }>();
    /** When each client's operation last returned `unknown`. The clerk may ignore later replies. */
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
      // Only requests sent after the session-expired reply arrived can break the rule.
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
