import { shorten, type Plain, type TimelineLabels, type TraceEvent } from '#harness';
import { clipText } from '../../labs/harness/timeline/text.ts';
import type { CardLine, Chip } from './lab-view.ts';

/** An application call to a node, with its result once it has returned. */
type Call = { readonly call: number; readonly text: string; readonly answer?: string };
/** A node's recent calls, oldest first. */
export type Calls = readonly Call[];

/** Limits a card's height, so that the other nodes' cards stay visible. */
const MAX_CALLS = 8;
/** The most characters that fit in a one-line chip. */
const MAX_LENGTH = 42;

const formatCall = (method: string, args: readonly Plain[]): string =>
  [method, ...args.map((arg) => shorten(arg))].join(' ');

/** Updates a node's calls for one event. A crash drops pending calls, which never return. */
export function followCalls(calls: Calls, event: TraceEvent, labels: TimelineLabels): Calls {
  const { describeCall = formatCall, describeAnswer = (_, value) => shorten(value) } = labels;
  switch (event.type) {
    case 'invoke': {
      const text = describeCall(event.method, event.args);
      return [...calls, { call: event.call, text }].slice(-MAX_CALLS);
    }
    case 'return': {
      const answer = describeAnswer(event.method, event.value);
      return calls.map((one) => (one.call === event.call ? { ...one, answer } : one));
    }
    case 'crash':
      return calls.filter(({ answer }) => answer !== undefined);
    default:
      return calls;
  }
}

export const describeCalls = (calls: Calls): CardLine => ({
  name: 'calls',
  chips: calls.map(({ text, answer }): Chip => {
    if (answer === undefined) return { text, stage: 'begun', title: `${text}: no reply yet` };
    const title = `${text}: ${answer}`;
    return { text: clipText(title, MAX_LENGTH, '…'), fullText: title, stage: 'done', title };
  }),
});
