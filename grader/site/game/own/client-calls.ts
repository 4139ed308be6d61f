import type { NodeId, TimelineLabels, TraceEvent } from '#harness';
import { describeCalls, followCalls, type Calls } from '../../../viewer/call-state.ts';
import type { PictureCard } from '../../figures/run/scene.ts';

const MAX_SHOWN_CALLS = 3;

/** Follows the calls that the player makes on a client. */
export class ClientCalls {
  readonly #node: NodeId;
  readonly #labels: TimelineLabels;
  #calls: Calls = [];
  /** The method of each call that hasn't returned, by call number. */
  readonly #pending = new Map<number, string>();

  constructor(node: NodeId, labels: TimelineLabels) {
    this.#node = node;
    this.#labels = labels;
  }

  /** Takes the client's events, and returns a sentence if a call has begun or ended. */
  follow(event: TraceEvent): string[] {
    this.#calls = followCalls(this.#calls, event, this.#labels);
    if (event.type === 'crash') this.#pending.clear();
    if (event.type === 'invoke') this.#pending.set(event.call, event.method);
    else if (event.type === 'return') this.#pending.delete(event.call);
    else return [];
    const { text, answer } = this.#calls.find(({ call }) => call === event.call) ?? {};
    if (text === undefined) return [];
    return [answer === undefined ? `New call: “${text}”.` : `“${text}” returns: ${answer}.`];
  }

  countPending(method: string): number {
    return [...this.#pending.values()].filter((one) => one === method).length;
  }

  describe(): PictureCard {
    const lines = [describeCalls(this.#calls.slice(-MAX_SHOWN_CALLS))];
    const hasTimer = this.countPending('call') + this.countPending('outcome') > 0;
    return { node: this.#node, title: this.#node, summary: '', lines, hasTimer };
  }
}
