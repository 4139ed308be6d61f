import type { EventOf, Millis, NodeId, TraceEvent } from '#harness';
import { isFields } from '../../../kit/values.ts';
import { messageTerm, parsePreVote, parseReply, parseRequest } from './wire.ts';

/**
 * If a server hasn't adopted a RequestVote's term within this time, we assume that it ignored the
 * request.
 */
const MAX_TIME_TO_ADOPT: Millis = 40;

type VoteRequest = { readonly call: number; readonly term: number; readonly at: Millis };

const containsNoOp = (entries: unknown): boolean =>
  Array.isArray(entries) && entries.some((entry) => isFields(entry) && entry['command'] === null);

/**
 * Watches a program's messages to detect optional Raft features (no-op entries, leader stickiness
 * and pre-vote), so that scenarios can adapt to them.
 */
export class DesignTracker {
  /** A leader has sent an entry whose command is null. */
  hasNoOps = false;
  /** Whether any server has ignored a RequestVote with a newer term (leader stickiness). */
  isSticky = false;
  /** The number of PreVote requests so far. */
  preVotes = 0;
  /** Each server's newest RequestVote by term. Removed once the server adopts that term. */
  readonly #voteRequests = new Map<NodeId, VoteRequest>();

  observe(event: TraceEvent): void {
    if (event.type === 'start' || event.type === 'resume') this.#voteRequests.delete(event.node);
    if (event.type === 'send' && !event.forged) this.#observeSend(event);
    if (event.type !== 'deliver') return;
    const { node, at, message } = event;
    const request = parseRequest(message);
    if (request?.method !== 'RequestVote') return;
    const { call, args } = request;
    if (args.term >= (this.#voteRequests.get(node)?.term ?? 0))
      this.#voteRequests.set(node, { call, term: args.term, at });
  }

  #observeSend({ node, at, message }: EventOf<'send'>): void {
    const request = parseRequest(message);
    if (request?.method === 'AppendEntries') this.hasNoOps ||= containsNoOp(request.args.entries);
    if (parsePreVote(message)) this.preVotes++;
    const asked = this.#voteRequests.get(node);
    const term = asked && messageTerm(message);
    if (!asked || term === undefined) return;
    if (term >= asked.term) this.#voteRequests.delete(node);
    else if (parseReply(message)?.call === asked.call || at - asked.at > MAX_TIME_TO_ADOPT)
      this.isSticky = true;
  }
}

export function usesOptionalDesign(events: readonly TraceEvent[]): boolean {
  const design = new DesignTracker();
  for (const event of events) design.observe(event);
  return design.hasNoOps || design.isSticky || design.preVotes > 0;
}
