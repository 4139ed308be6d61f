/** Tracks the calls that were refused, timed out, or got a late or empty reply. */
import {
  describeMessage,
  nameEvent,
  type EventOf,
  type MessageId,
  type TraceEvent,
} from '#harness';
import type { LabKit } from '../../../kit/lab-kit.ts';
import { isFields } from '../../../kit/values.ts';
import type { RecordedCalls } from '../../protocol/messages.ts';
import { isReply, toCallKey } from '../../run/link-events.ts';

type Call = {
  readonly request: EventOf<'send'>;
  /** Where the program made the call. Formatting a stack is slow, so it's only read on failure. */
  readonly origin: Error | undefined;
  outcome: RecordedCalls['outcome'] | 'pending' | 'succeeded';
  /** The lab's label for a refusal, or why the network dropped the request or its reply. */
  reason?: string;
  reply?: EventOf<'send'>;
};

type Kit = Pick<LabKit, 'labels' | 'reliableNodes' | 'routineRefusals'>;

const MAX_GROUPS = 500;
const MAX_TEXT_LENGTH = 80;

export class FailedCalls {
  readonly #kit: Kit;
  readonly #calls = new Map<string, Call>(); // Keyed by `toCallKey`.
  readonly #byCallId = new Map<unknown, Call>(); // Keyed by the RPC's call ID.
  readonly #byMessage = new Map<MessageId, Call>(); // Has both requests and replies.

  constructor(kit: Kit) {
    this.#kit = kit;
  }

  /** @param origin holds the program's stack at the time it caused the event */
  observe(event: TraceEvent, origin?: Error): void {
    if (event.type === 'send' && !event.forged) this.#observeSend(event, origin);
    if (event.type === 'drop') {
      const call = this.#byMessage.get(event.id);
      if (call && call.outcome !== 'refused' && call.outcome !== 'empty') call.reason = event.why;
    }
    if (event.type !== 'deliver' || !isReply(event.message)) return;
    const call = this.#calls.get(toCallKey(event.node, event.from, event.message));
    if (!call) return;
    if (event.late) {
      if (call.outcome === 'timed-out') [call.outcome, call.reason] = ['late', ''];
      return;
    }
    const refusal = this.#kit.labels.describeRefusal?.(event.message);
    const isEmpty = isFields(event.message) && event.message['isVoid'] === true;
    call.outcome = isEmpty ? 'empty' : refusal ? 'refused' : 'succeeded';
    call.reason = isEmpty ? '' : (refusal ?? '');
  }

  #observeSend(request: EventOf<'send'>, origin: Error | undefined): void {
    const { id, node, to, message } = request;
    if (!isFields(message) || this.#kit.reliableNodes?.includes(to)) return;
    const key = isReply(message) ? toCallKey(to, node, message) : toCallKey(node, to, message);
    if (message['kind'] === 'rpc') {
      const call: Call = { request, origin, outcome: 'pending' };
      this.#calls.set(key, call);
      this.#byCallId.set(message['call'], call);
    }
    // We can't observe Lab 1's timeouts, so mark the call `unanswered` until a reply arrives.
    if (message['kind'] === 'request')
      this.#calls.set(key, { request, origin, outcome: 'unanswered' });
    const call = this.#calls.get(key);
    if (call) this.#byMessage.set(id, call);
    if (call && isReply(message)) call.reply = request;
  }

  /** Notes that a call ended. If it is still pending, no reply arrived, so it timed out. */
  closeCall(callId: number): void {
    const call = this.#byCallId.get(callId);
    if (call?.outcome === 'pending') call.outcome = 'timed-out';
  }

  /** Counts the calls that failed in the same way, between the same nodes, from the same line. */
  finish(
    listFrames: (stack?: string) => RecordedCalls['frames'],
    isIgnored: (request: EventOf<'send'>) => boolean,
  ): RecordedCalls[] {
    const { describe = describeMessage } = this.#kit.labels;
    const groups = new Map<string, RecordedCalls>();
    for (const { request, origin, outcome, reason = '', reply } of this.#calls.values()) {
      if (outcome === 'pending' || outcome === 'succeeded' || isIgnored(request)) continue;
      const { node, to, at, message } = request;
      const method = String(isFields(message) && message['method']).slice(0, MAX_TEXT_LENGTH);
      const group = { method, outcome, reason, node, to, frames: listFrames(origin?.stack) };
      const key = JSON.stringify(group);
      const count = (groups.get(key)?.count ?? 0) + 1;
      const text = describe(message).replace(new RegExp(`(?<=^.{${MAX_TEXT_LENGTH}}).+`, 's'), '…');
      const isRoutine = this.#kit.routineRefusals?.includes(reason) ?? false;
      const refusal = outcome === 'refused' &&
        reply && { reply: { event: nameEvent(reply), isRoutine } };
      if (count > 1 || groups.size < MAX_GROUPS)
        groups.set(key, { ...group, count, at, text, ...refusal });
    }
    return [...groups.values()];
  }
}
