/** Tracks a server's PreVote and TimeoutNow messages (part E), which other rules must allow for. */
import type { EventOf, Millis, NodeId, Plain, RpcMessage } from '#harness';
import type { Term } from '../../../../../labs/lab3-raft/types.ts';
import { isFields } from '../../../../kit/values.ts';
import type { NodeEvent } from './requests.ts';

/** A simulation time, and the server's `awakeTime` at that point. */
export type ServerMoment = { readonly at: Millis; readonly awake: Millis };

/** A `ServerMoment` with its event, so that a proof can cite it. */
export type EventMoment = ServerMoment & { readonly event: NodeEvent };

type TermMessage = EventMoment & { readonly term: Term; readonly from: NodeId };

type ChallengeMessage = {
  readonly name: `${string} ${'request' | 'reply'}`;
  readonly term: Term;
  readonly isGrant: boolean;
};

function parseChallengeMessage(message: Plain): ChallengeMessage | undefined {
  if (!isFields(message)) return undefined;
  const { kind, method, args, reply } = message as Partial<RpcMessage> & Record<string, Plain>;
  const body = kind === 'rpc' ? args : reply;
  if (method !== 'PreVote' && method !== 'TimeoutNow') return undefined;
  if (!isFields(body) || typeof body['term'] !== 'number') return undefined;
  const name = `${method} ${kind === 'rpc' ? 'request' : 'reply'}` as const;
  return { name, term: body['term'], isGrant: body['voteGranted'] === true };
}

export class ChallengeHistory {
  /** The server's most recent PreVote request. */
  preVote: (EventMoment & { readonly term: Term }) | undefined;
  /** The pre-vote refusal with the highest term. If several have that term, the first one. */
  refusal: TermMessage | undefined;
  lastRefuser: NodeId | undefined;
  /** When the server last received a PreVote request. */
  lastAskedAt: Millis | undefined;
  /** The last TimeoutNow request received. */
  timeoutNow: TermMessage | undefined;
  readonly timeoutNowTerms = new Set<Term>();
  /** The last PreVote or TimeoutNow message that may have reset the election timer. */
  possibleReset: EventMoment | undefined;
  /** When `transferLeadership` was last called. */
  transfer: ServerMoment | undefined;
  /** The highest term that the server may have adopted from a PreVote or TimeoutNow message. */
  newestTerm: Term = 0;

  recordSent(event: EventOf<'send'>, awake: Millis): void {
    const now = { at: event.at, awake, event };
    const sent = parseChallengeMessage(event.message);
    if (sent?.name === 'PreVote request') this.preVote = { ...now, term: sent.term };
    if (sent?.name === 'PreVote request' || sent?.isGrant) this.possibleReset = now;
  }

  recordDelivered(event: EventOf<'deliver'>, awake: Millis): void {
    const { at, from, message } = event;
    const now = { at, awake, event };
    const received = parseChallengeMessage(message);
    if (received?.name === 'PreVote request') this.lastAskedAt = now.at;
    if (!received || received.name === 'PreVote request' || received.isGrant) return;
    const { name, term } = received;
    this.newestTerm = Math.max(this.newestTerm, term);
    if (name === 'PreVote reply') this.lastRefuser = from;
    if (name === 'PreVote reply' && term > (this.refusal?.term ?? 0))
      this.refusal = { ...now, term, from };
    if (name !== 'TimeoutNow request') return;
    this.timeoutNow = { ...now, term, from };
    this.timeoutNowTerms.add(term);
    this.possibleReset = now;
  }
}
