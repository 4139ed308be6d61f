import { expect, test } from 'vitest';
import { reliableLink, type Script, type TraceEvent } from '#harness';
import { describeScriptFaults } from '../../../../engine/run/remaining-faults.ts';
import { ShrinkTrials } from '../../../../engine/host/shrink/shrink-trials.ts';
import { TraceTail } from '../../../../engine/run/trace-tail.ts';
import { isFaultEvent } from '../../../../engine/run/scripted-faults.ts';
import { runTimelineLines } from '../../../../formats/text/run-timeline.ts';
import type { FailureDetails } from '../../../../engine/parent/score/score.ts';
import { faultLines } from '../../../../formats/text/fault-lines.ts';
import { createStyle } from '../../../../formats/text/terminal-style.ts';

const STYLE = {
  ...createStyle({ env: {}, tty: false, columns: 80, platform: 'linux' }),
  width: 200,
};
const datagram = 'c1>bank request m1 1';

const way = { id: 1, from: 'c1', to: 'bank' };
const SEND = { type: 'send', at: 1, id: 1, node: 'c1', to: 'bank', message: 'm1' };
const HOLD = { ...way, type: 'hold', at: 1 };
const release = (at) => ({ ...way, type: 'release', at });
const deliver = (at, copy) => ({ type: 'deliver', at, id: 1, node: 'bank', from: 'c1', copy });

const describeFaults = (script, events) =>
  describeScriptFaults(
    { steps: [], fates: [], network: reliableLink, ...script },
    { events, datagramIds: new Map([[datagram, 1]]), describe: String },
  );

test.each([
  [{ held: 'itself' }, 'is held', [HOLD, release(9), deliver(9, 0)]],
  [{ held: 'itself' }, 'arrives without any delay', [HOLD, release(1), deliver(1, 0)]],
  [{ held: 'copy' }, 'arrives twice', [HOLD, deliver(2, 0), release(9), deliver(9, 2)]],
  [{ again: 5 }, 'arrives twice', [deliver(2, 0), deliver(6, 1)]],
  [{ lost: 'blocked' }, 'is lost', [{ ...way, type: 'drop', at: 1, why: 'blocked' }]],
])('with or without a script, a report says that %j %s', (fate, words, events) => {
  const scriptFaults = describeFaults({ fates: [[datagram, fate]] }, events);
  const trace = { tail: [SEND, ...events], eventCount: 1 };
  expect(faultLines({ violation: {}, trace, scriptFaults }, {}, STYLE)).toEqual([
    `  Injected fault: request m1 from c1 to bank ${words}.`,
  ]);
  expect(faultLines({ violation: {}, trace }, {}, STYLE)).toEqual([
    expect.stringContaining(`Injected fault: "m1" from c1 to bank ${words}, at `),
  ]);
});

test("a duplicate that hasn't arrived when the run ends isn't listed", () => {
  const fates = [[datagram, { held: 'copy' }]];
  expect(describeFaults({ fates }, [HOLD, deliver(2, 0)])).toEqual([undefined]);
});

test('a fault has the time at which it began in the replay, and is omitted if it never did', () => {
  const fault = { kind: 'block', match: { from: ['n2', 'n3'], method: 'RequestVote' } };
  const steps = ['s1', 's2'].map((id) => ({ at: 700, action: { do: 'begin', id, fault } }));
  const begin = { type: 'fault', at: 614, id: 's1', phase: 'begin', text: 'block RequestVote' };
  expect(describeFaults({ steps }, [begin])).toEqual([
    { kind: 'block', fault: 'block RequestVote from n2 and n3, at 614 ms' },
    undefined,
  ]);
});

test('with or without a script, a fault that is over has its end', () => {
  const fault = { kind: 'halves', groups: [['n3'], ['n4', 'n5', 'n2']] };
  const steps = [{ at: 5, action: { do: 'begin', id: 's1', fault } }];
  const begin = { type: 'fault', at: 5, id: 's1', phase: 'begin', text: 'cut n3 from n4 n5 n2' };
  const tail = [begin, { ...begin, at: 15, phase: 'end' }];
  expect(describeFaults({ steps }, tail)).toEqual([
    { kind: 'halves', fault: 'cut n3 from n4, n5 and n2, at 5 ms until 15 ms' },
  ]);
  expect(faultLines({ violation: {}, trace: { tail, eventCount: 2 } }, {}, STYLE)).toEqual([
    expect.stringMatching(/, at 5 ms until 15 ms\.$/),
  ]);
});

test('a scripted message is not called a fault', () => {
  const shrunkRun = { scriptFaults: [{ kind: 'forged', fault: 'm1' }] };
  const failure = { violation: {}, shrunkRun } as unknown as FailureDetails;
  expect(faultLines(failure, {}, STYLE)).toEqual(['  Scripted message: m1.']);
  for (let n = 2; n <= 20; n++) shrunkRun.scriptFaults.push({ kind: 'forged', fault: `m${n}` });
  expect(faultLines(failure, {}, STYLE)).toEqual(['  The scenario sent 20 scripted messages.']);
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
  tail.splice(0, 2);
  expect(list(900)).toEqual(['  Injected faults include: crash bank, at 5 ms.']);
});

test('a folded timeline merges a broadcast into one row, except for its faults', () => {
  const send = { type: 'send', at: 1, node: 'n1', life: 1, number: 0, bytes: 1 } as const;
  const toN4 = { id: 4, from: 'n1', to: 'n4' };
  const tail: TraceEvent[] = [
    ...[2, 3, 4].map((id) => ({ ...send, id, to: `n${id}`, message: 'ask' })),
    { ...toN4, type: 'hold', at: 1 },
    { ...toN4, type: 'release', at: 9 },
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
  const run = { tail: tail.finish().tail, faultyMessages: [2] };
  const around = { at: 99, before: 2, after: 0 };
  const lines = runTimelineLines(run, { width: 100, around, completeFrom: 85 }).join('\n');
  expect(lines).toContain('96 ms left out');
  expect(lines.match(/m\d+/g)).toEqual(['m2', 'm98', 'm99']);
});
