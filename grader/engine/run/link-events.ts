import type { Cells, EventOf, MessageId, NodeId, Plain, TraceEvent } from '#harness';
import type { LinkedEvent } from '../../kit/state-changes.ts';
import { isFields } from '../../kit/values.ts';

/** Identifies a message's call, by the `call` field that rpc.ts sets or by Lab 1's `id` field. */
export function toCallKey(client: NodeId, server: NodeId, message: Plain): string {
  const { call, id } = isFields(message) ? message : {};
  return JSON.stringify([client, server, call ?? id]);
}

export const isReply = (message: Plain): boolean =>
  isFields(message) && (message['kind'] === 'rpc-reply' || message['kind'] === 'reply');

/** Links replies to requests, returns to calls, and saves to the disk's previous contents. */
export function linkEvents(events: readonly TraceEvent[]): LinkedEvent[] {
  const sends = new Map<MessageId, LinkedEvent & { readonly event: EventOf<'send'> }>();
  const requests = new Map<string, EventOf<'send'> | undefined>();
  const calls = new Map<number, EventOf<'invoke'>>();
  const disks = new Map<NodeId, Cells>();
  const knownDisks = new Set<NodeId>();
  const linkSave = (event: EventOf<'durable' | 'torn'>): LinkedEvent => {
    const before = disks.get(event.node) ?? {};
    disks.set(event.node, { ...before, ...event.cells });
    const isKnown =
      knownDisks.has(event.node) || Object.keys(event.cells).every((key) => key in before);
    return { event, cellsBefore: isKnown ? before : undefined };
  };
  return events.map((event) => {
    // A node's first start (`life` 1) has an empty disk, so its contents are known from then on.
    if (event.type === 'start' && event.life === 1) knownDisks.add(event.node);
    if (event.type === 'invoke') calls.set(event.call, event);
    if (event.type === 'return') return { event, call: calls.get(event.call) };
    if (event.type === 'durable' || (event.type === 'torn' && event.kept)) return linkSave(event);
    if (event.type === 'send') {
      const { id, node, to, message } = event;
      const request = isReply(message) ? requests.get(toCallKey(to, node, message)) : undefined;
      sends.set(id, { event, request });
      return { event, request };
    }
    if (event.type !== 'deliver') return { event };
    const sent = sends.get(event.id);
    if (!isReply(event.message))
      requests.set(toCallKey(event.from, event.node, event.message), sent?.event);
    return { event, request: sent?.request };
  });
}
