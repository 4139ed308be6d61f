/**
 * Keeps a scenario's scripted messages attached to the messages that they were made from. A script
 * (a recorded run) stores only their contents. So if shrinking changes what the program sends, a
 * reply can answer a different request, or a copy can appear without its original. No peer or
 * network could do that, and such a run might blame correct code.
 */
import { canonical, type EventOf, type MessageId, type Plain, type TraceEvent } from '#harness';
import { isFields } from '../../../kit/values.ts';

export type Observer = (event: TraceEvent) => void;

const findCallNumber = (message: Plain, kind: 'rpc' | 'rpc-reply'): Plain | undefined =>
  isFields(message) && message['kind'] === kind ? message['call'] : undefined;

/** The messages that the program has sent in one run. Messages are compared as canonical JSON. */
class SentMessages {
  readonly #texts = new Set<string>();
  readonly #byId = new Map<MessageId, string>();
  readonly #byCallNumber = new Map<Plain | undefined, string>();
  #latest: EventOf<'send'> | undefined;

  add(event: EventOf<'send'>): void {
    const text = canonical(event.message);
    const call = findCallNumber(event.message, 'rpc');
    this.#texts.add(text);
    this.#byId.set(event.id, text);
    if (call !== undefined) this.#byCallNumber.set(call, text);
    this.#latest = event;
  }

  has(text: string): boolean {
    return this.#texts.has(text);
  }

  /** Finds the message that a scripted one alters, answers or copies. */
  findSource({ type, id, at, to, message }: EventOf<'send' | 'tamper'>): string | undefined {
    if (type === 'tamper') return this.#byId.get(id);
    const call = findCallNumber(message, 'rpc-reply');
    if (call !== undefined) return this.#byCallNumber.get(call);
    if (this.has(canonical(message))) return canonical(message);
    // An attacker sends its edited copy together with the original.
    const latest = this.#latest;
    return latest?.at === at && latest.to === to ? this.#byId.get(latest.id) : undefined;
  }
}

/** Returns an observer of one run, which reports each forged or altered message. */
function watchScriptedMessages(
  onScripted: (event: EventOf<'send' | 'tamper'>, sent: SentMessages) => void,
): Observer {
  const sent = new SentMessages();
  return (event) => {
    if (event.type === 'send' && !event.forged) sent.add(event);
    else if (event.type === 'send' || event.type === 'tamper') onScripted(event, sent);
  };
}

export class MessageSources {
  readonly #sources = new Map<string, string>();

  /** Returns an observer of the original run, which records each scripted message's source. */
  learn(): Observer {
    return watchScriptedMessages((event, sent) => {
      const text = canonical(event.message);
      const source = this.#sources.get(text) ?? sent.findSource(event);
      if (source !== undefined) this.#sources.set(text, source);
    });
  }

  /** Returns an observer of a shorter run, which reports a message whose source wasn't sent. */
  check(onMissingSource: () => void): Observer {
    return watchScriptedMessages(({ message }, sent) => {
      const source = this.#sources.get(canonical(message));
      if (source !== undefined && !sent.has(source)) onMissingSource();
    });
  }
}
