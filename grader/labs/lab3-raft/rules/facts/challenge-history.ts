/** What one life has sent and received in part E, as far as the other rules must know it. */
import type { EventOf, Millis, NodeId, Plain, RpcMessage } from '#harness';
import type { Term } from '../../../../../labs/lab3-raft/types.ts';
import { isFields } from '../../../../kit/values.ts';
import type { NodeEvent } from './requests.ts';

/** A time, and how much of its own time the server had had by then. */
export type ServerMoment = { readonly at: Millis; readonly awake: Millis };

/** The moment of an event that a proof may cite. */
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
  /** The last pre-vote that it asked for. */
  preVote: (EventMoment & { readonly term: Term }) | undefined;
  /** The first refusal of a pre-vote that carried the highest term of all refusals. */
  refusal: TermMessage | undefined;
  lastRefuser: NodeId | undefined;
  /** When it was last asked for a pre-vote. */
  lastAskedAt: Millis | undefined;
  /** The last TimeoutNow that arrived, and the terms of all of them. */
  timeoutNow: TermMessage | undefined;
  readonly timeoutNowTerms = new Set<Term>();
  /** The last of these messages that may have reset its election timer. */
  possibleReset: EventMoment | undefined;
  /** When it was last asked to hand over. */
  transfer: ServerMoment | undefined;
  /** The highest term that it may have adopted from one of these messages. */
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
