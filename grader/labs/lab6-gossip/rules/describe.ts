/** Formats calls and answers for reports and timelines. */
import type { NodeId } from '#harness';
import type { Change, Found, Query } from '../../../../labs/lab6-gossip/types.ts';
import type { Evidence } from '../../../kit/monitor.ts';
import { cite, formatMs } from '../../../kit/values.ts';
import { toQuery, type Call, type Obligation } from './calls.ts';

const MAX_QUOTED = 24;
const MAX_LISTED = 6;

export const quote = (text: string): string =>
  text.length > MAX_QUOTED
    ? `${JSON.stringify(text.slice(0, 12))}…${JSON.stringify(text.slice(-4))}`
    : JSON.stringify(text);

export const formatAmount = (by: number): string => (by < 0 ? String(by) : `+${by}`);

export function listSome(words: readonly string[]): string {
  const rest = words.length - MAX_LISTED;
  return [...words.slice(0, MAX_LISTED), ...(rest > 0 ? [`and ${rest} more`] : [])].join(', ');
}

export const describeFound = (found: Found): string =>
  typeof found === 'number' ? String(found) : `[${listSome(found.map(quote))}]`;

/** For example, `cart "basket"`. */
export function describeKey(request: Query | Change): string {
  const { type, key } = toQuery(request);
  return `${type} ${quote(key)}`;
}

/** For example, `A read of cart "basket" on n1`. */
export const describeRead = ({ node, request }: Call): string =>
  `A read of ${describeKey(request)} on ${node}`;

const PREPOSITIONS = { add: 'to', remove: 'from', put: 'into' } as const;

/** For example, `add "tea" to "basket"`. */
export function describeRequest(request: Query | Change, session: string | null = null): string {
  const [who, key] = [session === null ? '' : `${session}: `, quote(request.key)];
  if (!('kind' in request)) return `${who}read ${key}`;
  if (request.kind === 'increment') return `${who}increment ${key} by ${request.by}`;
  return `${who}${request.kind} ${quote(request.value)} ${PREPOSITIONS[request.kind]} ${key}`;
}

function describeCall({ request, sessionName, found, outcome }: Call): string {
  const asked = describeRequest(request, sessionName);
  if (outcome === 'not-yet') return `${asked} → not-yet`;
  const shown = found === undefined ? undefined : describeFound(found);
  if (!('kind' in request)) return `${asked} → ${shown}`;
  const answer = outcome === 'done' ? ' → done' : ' (not answered)';
  return asked + answer + (shown === undefined ? '' : `; a read just before it returned ${shown}`);
}

/** Returns a row of evidence for each call, in chronological order. */
export const prove = (...calls: readonly (Call | undefined)[]): Evidence[] =>
  [...new Set(calls)]
    .filter((call) => call !== undefined)
    .toSorted((a, b) => a.at - b.at)
    .map((call) => cite(call.event, () => describeCall(call)));

/** Returns the calls that a report cites as evidence for an obligation. */
export const listCallsOf = (obligation: Obligation): Call[] =>
  obligation.kind === 'cause'
    ? [obligation.learnedIn, obligation.effect.call, obligation.call]
    : [obligation.call];

/** Explains why a replica must have `what`, a phrase such as "that add". */
export function describeObligation(
  obligation: Obligation,
  { node, sessionName }: Call,
  what: string,
): string {
  const { node: other, at } = obligation.call;
  switch (obligation.kind) {
    case 'own':
      return `${node} already had ${what} at ${formatMs(at)}`;
    case 'spread':
      return (
        `${other} had ${what} at ${formatMs(at)} and ` +
        `has had a working path to ${node} for at least 30 s`
      );
    case 'seen':
      return `${sessionName} has already seen ${what} on ${other}`;
    case 'cause':
      return (
        `${sessionName} has seen \`${describeRequest(obligation.effect.change)}\`, ` +
        `which causally depends on ${what}`
      );
  }
}

export const describeConnection = (a: NodeId, b: NodeId): string =>
  `${a} and ${b} have been connected for at least 30 s`;
