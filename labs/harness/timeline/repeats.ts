/** Detects repeated messages, such as gossip, so that timelines can show them only once. */
import type { TraceEvent } from '../world/trace.ts';
import type { Plain } from '../env.ts';
import { isFields } from '../data/fields.ts';

/** Serializes a message without its RPC call and delivery IDs. */
function formatContent(message: Plain): string {
  if (!isFields(message) || (message['kind'] !== 'rpc' && message['kind'] !== 'rpc-reply'))
    return JSON.stringify(message);
  const { kind, method, args, reply } = message;
  return JSON.stringify([kind, method, args, reply]);
}

/**
 * Returns a filter that rejects the events of repeated messages. A message is a repeat if the same
 * link already carried the same content with the same outcome, and no node has started since.
 */
export function createNewsFilter(events: readonly TraceEvent[]): (event: TraceEvent) => boolean {
  const outcomes = new Map<number, string>();
  for (const event of events)
    if (event.type === 'deliver') outcomes.set(event.id, 'arrived');
    else if (event.type === 'drop' && !outcomes.has(event.id)) outcomes.set(event.id, event.why);
  const seen = new Set<string>();
  const repeats = new Set<number>();
  for (const event of events) {
    if (event.type === 'start') seen.clear();
    if (event.type !== 'send') continue;
    const { node, to, id, message } = event;
    const key = `${node} ${to} ${outcomes.get(id) ?? 'arrived'} ${formatContent(message)}`;
    if (seen.has(key)) repeats.add(id);
    seen.add(key);
  }
  return (event) => event.type === 'fault' || !('id' in event) || !repeats.has(event.id);
}
