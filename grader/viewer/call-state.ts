import { shorten, type Plain, type TimelineLabels, type TraceEvent } from '#harness';
import { clipText } from '../../labs/harness/timeline/text.ts';
import type { CardLine, Chip } from './lab-view.ts';

/** Something that the application asked of a node, and what it was told. */
type Call = { readonly call: number; readonly text: string; readonly answer?: string };
/** The calls of one node, the oldest first. */
export type Calls = readonly Call[];

/** More of them would push the other nodes out of sight. */
const MAX_CALLS = 8;
/** A chip with more letters would take two lines. */
const MAX_LENGTH = 42;

const formatCall = (method: string, args: readonly Plain[]): string =>
  [method, ...args.map((arg) => shorten(arg))].join(' ');

/** Follows the calls of one node. A crash ends those that are open: nobody is told anything. */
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
    return { text: clipText(title, MAX_LENGTH, '…'), stage: 'done', title };
  }),
});
