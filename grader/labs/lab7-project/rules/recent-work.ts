/**
 * Tells a slow call from a stuck one, without knowing the protocol. Retries repeat the same few
 * messages, while a server that is catching up or dueling keeps exchanging different ones.
 */
import {
  isFields,
  type EventOf,
  type Millis,
  type NodeId,
  type Plain,
  type TraceEvent,
} from '#harness';
import { ANSWER_TIME } from '../../../../labs/lab7-project/types.ts';

/** Only the second half of a call's 10 s counts, since a call may work at first and then stall. */
const RECENT: Millis = ANSWER_TIME / 2;
/** More than the requests and replies of one attempt that is merely retried. */
const MIN_NEW_MESSAGES = 6;
/** Limits the memory used for large messages. Those that begin alike count as repeats. */
const MAX_COMPARED = 1000;

/** Leaves out an RPC's call number, which is different in each retry. */
function readContent(message: Plain): string {
  const isRpc = isFields(message) && (message['kind'] === 'rpc' || message['kind'] === 'rpc-reply');
  const content = isRpc ? [message['method'], message['args'], message['reply']] : message;
  return JSON.stringify(content).slice(0, MAX_COMPARED);
}

export class RecentWork {
  /** For each server, when each message that it sent or received was first delivered. */
  readonly #messages = new Map<NodeId, Map<string, Millis>>();
  readonly #returns: Millis[] = [];

  observe(event: TraceEvent): void {
    if (event.type === 'return') this.#returns.push(event.at);
    else if (event.type === 'deliver') this.#addMessage(event);
  }

  #addMessage({ at, node, from, message }: EventOf<'deliver'>): void {
    const content = readContent(message);
    for (const server of [node, from]) {
      const seen = this.#messages.get(server) ?? new Map<string, Millis>();
      if (!seen.has(content)) this.#messages.set(server, seen.set(content, at));
    }
  }

  /** Says what was happening while a call on `node` waited, and asks why. Empty if nothing was. */
  describe(node: NodeId, now: Millis): string {
    const countRecent = (times: Iterable<Millis>): number =>
      [...times].filter((at) => at > now - RECENT).length;
    const returns = countRecent(this.#returns);
    const messages = countRecent(this.#messages.get(node)?.values() ?? []);
    if (returns > 1)
      return (
        ` The servers were making progress: ${returns} other calls returned in the last 5 s. ` +
        'Is this call queued behind other calls, or do they keep overtaking it?'
      );
    if (messages < MIN_NEW_MESSAGES) return '';
    return (
      ` ${node} was still working: it exchanged ${messages} different messages in the last 5 s. ` +
      'Is it advancing too slowly, as when it catches up one step at a time, or does it keep ' +
      'starting over, as when rivals interrupt each other?'
    );
  }
}
