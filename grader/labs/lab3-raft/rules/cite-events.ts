/** Helpers that cite events in violation reports. The text is built lazily, only for a report. */
import type { Evidence } from '../../../kit/monitor.ts';
import { cite } from '../../../kit/values.ts';
import type { DeliveredRequest, SentRequest } from './facts/requests.ts';
import type { AcceptedProposal } from './facts/run-watcher.ts';
import type { ReceivedTerm, ServerState } from './facts/server-state.ts';
import { describeDiskVote, describeLogEnd, describeRequest } from './texts/descriptions.ts';

export const citeRequest = (request: SentRequest): Evidence =>
  cite(request.event, () => `sends to ${request.to}: ${describeRequest(request)}`);

export const citeArrival = ({ event, request }: DeliveredRequest): Evidence =>
  cite(event, () => `receives from ${request.from}: ${describeRequest(request)}`);

export const citeProposal = ({ event, proposed: { index, term } }: AcceptedProposal): Evidence =>
  cite(event, () => `${event.method} returns index ${index} in term ${term}`);

/** Cites the request or reply from which a server learned of a term. */
export const citeTermArrival = ({ term, source }: ReceivedTerm): Evidence =>
  'reply' in source
    ? cite(source.event, `receives from ${source.from}: ${source.method} reply with term ${term}`)
    : citeArrival(source);

export const citeVoteAtStart = (server: ServerState): Evidence =>
  server.citeStart(`starts; its disk says: ${describeDiskVote(server.diskAtStart)}`);

export function citeLogAtStart(server: ServerState): Evidence {
  const { term, view } = server.diskAtStart;
  return server.citeStart(`starts with ${describeLogEnd(view)}${term > 0 ? ' on disk' : ''}`);
}
