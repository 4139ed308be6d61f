import { expect, test } from 'vitest';
import type { TraceEvent } from '#harness';
import { runTimelineLines } from '../../../../formats/text/run-timeline.ts';
import { markCrashFree, ProofContext } from '../../../../engine/run/proof-context.ts';

const message = { kind: 'ping' };
const sent = { type: 'send', life: 1, number: 0, message, bytes: 1 } as const;
const proof = [{ at: 60, node: 'n1', text: 'does what it must not' }];
const violation = { rule: 'rule', node: 'n1', at: 60, text: 'n1 did it', proof };

/** Returns the proof rows for n1's violation at 60 ms, with context added from `events`. */
function addContext(...events: readonly TraceEvent[]): string[] {
  const context = new ProofContext();
  for (const event of events) context.observe(event);
  return context.addContext(violation, { labels: {} }).proof.map(({ at, text }) => `${at} ${text}`);
}

const delivered = (at: number): TraceEvent =>
  ({ type: 'deliver', at, node: 'n1', from: 'n2', message }) as unknown as TraceEvent;

test('a proof begins with the restart and the message that led to it', () => {
  expect(addContext({ type: 'start', at: 5, node: 'n1', life: 2 }, delivered(59))).toEqual([
    '5 restarts',
    '59 receives "ping" from n2',
    '60 does what it must not',
  ]);
});

test("a first boot and an old message aren't added to a proof", () => {
  expect(addContext({ type: 'start', at: 0, node: 'n1', life: 1 }, delivered(1))).toHaveLength(1);
});

test.each([
  ['before the first row', 'n1', 5, false],
  ['between two rows', 'n1', 30, true],
  ['of a node without a row', 'n2', 30, false],
])('a restart %s is in the proof and question only if relevant', (_, node, at, isInvolved) => {
  const context = new ProofContext();
  context.observe({ type: 'start', at, node, life: 2 });
  const twoRows = { ...violation, proof: [{ at: 20, node: 'n1', text: 'begins' }, ...proof] };
  const whole = context.addContext(twoRows, { labels: {} });
  expect(whole.proof.some((row) => row.at === at)).toBe(isInvolved);
  const marked = markCrashFree(whole, { withoutCrash: { question: '?' } }, context.crashEvents);
  expect(marked.isCrashFree ?? false).toBe(!isInvolved);
});

test('a late reply is never the message that led to a violation', () => {
  expect(addContext({ ...delivered(59), late: true } as TraceEvent)).toHaveLength(1);
});

test("a timeline omits idle nodes, and doesn't repeat the violation's text", () => {
  const tail: TraceEvent[] = [
    ...['n1', 'n2', 'n3'].map((node) => ({ type: 'start', at: 0, node, life: 1 }) as const),
    { ...sent, at: 1, node: 'n1', to: 'n2', id: 1 },
    { type: 'violation', ...violation },
  ];
  const lines = runTimelineLines({ tail }, { width: 80 }).join('\n');
  expect(lines).toMatch(/ms +n1 +n2\n[^]*n1 breaks rule$/);
});
