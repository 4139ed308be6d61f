import type { NodeId, TimelineLabels } from '#harness';
import { followCalls, type Calls } from '../call-state.ts';
import { findViolation } from './proof.ts';
import type { RunHistory } from './run-history.ts';

/** A call cited by a proof, drawn as a bar. `begin` and `end` are event indexes. */
export type CallBar = {
  readonly node: NodeId;
  /** The bar's line in the chart. Overlapping calls from the same node get separate lines. */
  readonly line: number;
  readonly text: string;
  readonly begin: number;
  /** Undefined if the proof cites no return, so the call may take effect at any later time. */
  readonly end: number | undefined;
};

/** The rules that fail when no valid ordering of the calls explains their results. */
const ORDER_RULES = ['linearizable', 'fresh-answers', 'no-lost-update'];

/** Returns the calls that prove an ordering violation, grouped by node. Empty for other rules. */
export function findCallBars(
  { moments, proof, nodes }: RunHistory,
  labels: TimelineLabels,
): CallBar[] {
  if (!ORDER_RULES.includes(findViolation(moments)?.rule ?? '')) return [];
  const ends = new Map<number, number | undefined>();
  for (const { moment } of proof) {
    const event = moments[moment]?.event;
    if (event?.type !== 'invoke' && event?.type !== 'return') continue;
    const begin = moments.findIndex(
      (m) => m.event.type === 'invoke' && m.event.call === event.call,
    );
    if (begin < 0) return [];
    ends.set(begin, event.type === 'return' ? moment : ends.get(begin));
  }
  const bars: CallBar[] = [];
  for (const node of nodes) {
    const firstLine = Math.max(-1, ...bars.map(({ line }) => line)) + 1;
    for (const [begin, end] of [...ends].toSorted(([a], [b]) => a - b)) {
      const events = [begin, end ?? -1].flatMap((i) => moments[i]?.event ?? []);
      if (events[0]?.type !== 'invoke' || events[0].node !== node) continue;
      const [call] = events.reduce<Calls>((calls, one) => followCalls(calls, one, labels), []);
      let line = firstLine;
      while (bars.some((bar) => bar.line === line && (bar.end ?? Infinity) > begin)) line++;
      bars.push({ node, line, begin, end, text: `${call?.text}: ${call?.answer ?? '?'}` });
    }
  }
  return bars;
}
