import { expect, test } from 'vitest';
import type { Script, TraceEvent } from '#harness';
import { describePiece, findRemainingFaults } from '../../../engine/shrink/remaining-faults.ts';
import { ShrinkTrials } from '../../../engine/shrink/shrink-trials.ts';
import { TraceTail } from '../../../engine/run/trace-tail.ts';
import { isFaultEvent } from '../../../engine/shrink/scripted-faults.ts';
import { runTimelineLines } from '../../../formats/text/run-timeline.ts';
import type { FailureDetails } from '../../../engine/grading/score.ts';
import { faultLines } from '../../../formats/text/fault-lines.ts';
import { createStyle } from '../../../formats/text/terminal-style.ts';

const STYLE = {
  ...createStyle({ env: {}, tty: false, columns: 80, platform: 'linux' }),
  width: 200,
};
const datagram = 'c1>bank request m1 1';

test.each([
  [{ held: 'itself' }, 9, 'is held'],
  [{ held: 'itself' }, 1, 'arrives without any delay'],
  [{ held: 'copy' }, 1, 'arrives twice'],
  [{ lost: 'blocked' }, 9, 'is lost'],
  [{ lost: 'loss' }, 9, 'is lost'],
])('a report and timeline agree on %j, released at %i ms', (fate, at, words) => {
  const steps = [{ at, action: { do: 'release', datagram, copy: 0 } }];
  const script = { steps, fates: [[datagram, fate]] } as unknown as Script;
  const way = { id: 1, from: 'c1', to: 'bank' };
  const events: TraceEvent[] = [
    { ...way, type: 'hold', at: 1 },
    { ...way, type: 'release', at },
  ];
  const found = findRemainingFaults({ script, runsWithoutFault: [] }, { events, describe: String });
  const left = found.flatMap(({ kind, fault }) => (kind === 'network' ? [] : { kind, fault }));
  const shrunkRun = {
    runs: 1,
    faultyMessages: [1],
    end: 'minimal',
    run: {},
    eventCount: 2,
    tail: events,
    faults: { left },
  };
  const failure = { places: [], violation: {}, shrunkRun } as unknown as FailureDetails;
  expect(faultLines(failure, {}, STYLE)).toEqual([
    `  Injected fault: request m1 from c1 to bank ${words}.`,
  ]);
});

test('a blocked link names its nodes, and a scripted message is not called a fault', () => {
  const fault = { kind: 'block', match: { from: ['n2', 'n3'], method: 'RequestVote' } } as const;
  const piece = { kind: 'fault', step: 0, nth: 0, fault } as const;
  const text = describePiece(piece, { steps: [] } as never, { events: [], describe: String });
  expect(text).toBe('block RequestVote from n2 and n3, at 0 ms');
  const shrunkRun = { runs: 1, faults: { left: [{ kind: 'forged', fault: 'm1' }] } };
  const failure = { violation: {}, shrunkRun } as unknown as FailureDetails;
  expect(faultLines(failure, {}, STYLE)).toEqual(['  Scripted message: m1.']);
});

test("a run that wasn't shrunk lists the faults in its trace, and says if it's partial", () => {
  const send = { type: 'send', node: 'c1', life: 1, to: 'bank', number: 0, bytes: 1 } as const;
  const tail: TraceEvent[] = [
    { ...send, at: 1, id: 7, message: 'm1' },
    { type: 'drop', at: 1, id: 7, from: 'c1', to: 'bank', why: 'blocked' },
    { type: 'fault', at: 5, id: 'f', text: 'crash bank', phase: 'begin', nodes: ['bank'] },
  ];
  const list = (eventCount: number): string[] =>
    faultLines(
      { violation: {}, trace: { tail, eventCount } } as unknown as FailureDetails,
      {},
      STYLE,
    );
  expect(list(3)).toEqual([
    '  Injected faults:',
    '    - "m1" from c1 to bank is lost, at 1 ms',
    '    - crash bank, at 5 ms',
  ]);
  expect(list(900)[0]).toBe('  Injected faults include:');
});

test('a folded timeline merges a broadcast into one row, except for its faults', () => {
  const send = { type: 'send', at: 1, node: 'n1', life: 1, number: 0, bytes: 1 } as const;
  const way = { id: 4, from: 'n1', to: 'n4' };
  const tail: TraceEvent[] = [
    ...[2, 3, 4].map((id) => ({ ...send, id, to: `n${id}`, message: 'ask' })),
    { ...way, type: 'hold', at: 1 },
    { ...way, type: 'release', at: 9 },
  ];
  const run = { tail, faultyMessages: [4] };
  const options = { width: 100, around: { at: 1, before: 3, after: 0 }, foldsBroadcasts: true };
  const text = runTimelineLines(run, options).join('\n');
  expect(text.match(/n\d[^\n│]*ask|released/g)).toEqual(['n2, n3: ask', 'n4: held, ask']);
});

test('a truncated script keeps a later step that was triggered early', async () => {
  const crash = { at: 50, on: 'durable n2 #3', action: { do: 'start', node: 'n2' } } as const;
  const steps = [crash, { ...crash, on: 'durable n2 #9' }];
  const script = { steps, fates: [], limits: { events: 100 } } as unknown as Script;
  const violation = { rule: 'any', node: 'n2', at: 20, text: '', proof: [] };
  const run = { verdict: 'fail', violation, at: 20, events: 1, digest: '', witnessed: [] } as const;
  const stepTimes = new Map([[crash, 10]]);
  const trials = new ShrinkTrials(violation, async () => ({ run, cost: 1, stepTimes }), {});
  expect((await trials.tryCandidate(script))?.steps).toEqual([{ ...crash, at: 10 }]);
});

test('a timeline shows the reported faults, even from before its window', () => {
  const send = { type: 'send', node: 'c1', life: 1, to: 'bank', number: 0, bytes: 1 } as const;
  const tail = new TraceTail(30, [], (event) => isFaultEvent(event, [2]));
  for (let id = 0; id < 100; id++) {
    tail.observe({ ...send, at: id, id, message: `m${id}` });
    tail.observe({ type: 'drop', at: id, id, from: 'c1', to: 'bank', why: 'loss' });
  }
  const run = { tail: tail.events, faultyMessages: [2] };
  const around = { at: 99, before: 2, after: 0 };
  const lines = runTimelineLines(run, { width: 100, around, completeFrom: 85 }).join('\n');
  expect(lines).toContain('96 ms left out');
  expect(lines.match(/m\d+/g)).toEqual(['m2', 'm98', 'm99']);
});
