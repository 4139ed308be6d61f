import { describe, expect, it } from 'vitest';
import type { TraceEvent } from '#harness';
import { runTimelineLines } from '../../../formats/text/run-timeline.ts';
import { describeChanges } from '../../../../labs/harness/timeline/describe.ts';
import { timeWidth } from '../../../../labs/harness/timeline/layout.ts';
import { renderList, renderTimeline } from '../../../../labs/harness/timeline/timeline.ts';
import { nameEvent, type EventOf, type Proof } from '../../../../labs/harness/world/trace.ts';
import { crashInSave, label, lostReply } from './timeline-runs.ts';

it('describes changes to a list whose length stays the same', () => {
  const before = { page: [{ value: 'v1' }, { value: 'v2' }] };
  const describeSave = (...values: string[]): string =>
    describeChanges(before, { page: values.map((value) => ({ value })) });
  expect(describeSave('v1', 'v3')).toMatch(/^page:? \[1\]\.value v2→v3$/);
  expect(describeSave('v2', 'v3')).toMatch(/^page:? 2 items replaced$/);
});

it('shows one row for a calm period that is declared twice', () => {
  const tail = [1, 2].map((at) => ({ at, type: 'calm' }) as const);
  const lines = runTimelineLines({ tail }, { width: 100 }, 'list');
  expect(lines.filter((line) => line.includes('calm'))).toEqual([expect.stringMatching(/^ +2 /)]);
});

describe('the diagram', () => {
  it('shows a lost reply and the retry', async () => {
    expect(`\n${renderTimeline(await lostReply(), { width: 80, describe: label })}`)
      .toMatchInlineSnapshot(`
        "
              ms  c1                     bank                   c2
           0.000  ● starts               ● starts               ● starts
           0.000  — Alice deposits 10. The reply is lost, so the client asks again.
           0.000  ▽ call #0: call(0, bank, deposit, {memo: m1, account: alice, amount:
                  │ 10})                 │                      │
           0.000  ├─ deposit c1.1 ─────╮ │                      │
           2.000  │                    ╰▶│                      │
        !  8.001  │                      ■ saved books: balances.alice 10, receipts 1,
                  │                      │ lastPage +1          │
        !  8.001  │                    ✗─┤ c1: lost, reply c1.1 {receipt: 1, balance:
                  │                      │ 10}                  │
          20.000  ├─ deposit c1.1 ─────╮ │                      │
          22.000  │                    ╰▶│                      │
        ! 28.001  │                      ■ saved books: balances.alice 10→20, receipts
                  │                      │ 1→2, lastPage +1     │
        ! 28.001  │ ╭────────────────────┤                      │
          30.001  │◀╯ reply c1.1 {receipt: 2, balance: 20}      │
          30.001  △ returns #0: {status: ok, value: {receipt: 2, balance: 20}}
          30.001  !! bank breaks at-most-once: the deposit m1 has two entries in the
                     books. (proof: the rows marked !)
        "
      `);
  });

  it('shows a crash during a save, a partition, a late duplicate and a pause', async () => {
    const text = renderTimeline(await crashInSave(), { width: 92, describe: label });
    expect(`\n${text}`).toMatchInlineSnapshot(`
      "
              ms  c1                   bank                 c2                      faults
           0.000  ● starts             ● starts             ● starts
           0.000  │                    │                    ▽ call #0: call(0,
                  │                    │                    │ bank, deposit, {memo:
                  │                    │                    │ m1,…
           0.000  │                    │                 ◀a─┤ bank: a copy held,
                  │                    │                    │ deposit c2.1
           2.000  │                    │◀a deposit c2.1     │
           8.001  │                    ■ saved books: balances.alice 10, receipts
                  │                    │ 1, lastPage +1     │
           8.001  │                    ├──────────────────╮ │
          10.001  │                    │                  ╰▶│ reply c2.1 {receipt:
                  │                    │                    │ 1, balance: 10}
          10.001  │                    │                    △ returns #0: {status:
                  │                    │                    │ ok, value: {receipt:
                  │                    │                    │ 1, balance: 10}}
          10.001  ▽ call #1: call(0, bank, deposit, {memo: m2, account: alice,
                  │ amount: 10})       │                    │
          10.001  ├─ deposit c1.1 ───╮ │                    │
          12.001  │                  ╰▶│                    │
          17.001  │                    ║ saving books: balances.alice 10→20,
                  │                    ║ receipts 1→2, lastPage +1
          17.501  │                    ║                    │                       ┏  cut c1 →
                  │                    ║                    │                       ┃  bank
          17.501  │                    ╳ save torn: all of books kept               ┃┏ crash bank
          17.501  │                    ╳ crash              │                       ┃┃
          30.001  ├─✗ bank: cut, deposit c1.1               │                       ┃┃
          37.501  │                                         │                       ┗┃ over
          37.501  │                     ✗a released, lost: node down                 ┃
          50.001  ├─b▶ bank: deposit c1.1                   │                        ┃
          52.001  │                  b✗  lost: node down    │                        ┃
          57.501  │                    ● restarts           │                        ┗ over
          70.001  ├─ deposit c1.1 ───╮ │                    │
          72.001  │                  ╰▶│                    │
          78.002  │                    ■ saved books: balances.alice 20→30,
                  │                    │ receipts 2→3, lastPage +1
          78.002  │ ╭──────────────────┤                    │
          80.002  │◀╯ reply c1.1 {receipt: 3, balance: 30}  │
          80.002  △ returns #1: {status: ok, value: {receipt: 3, balance: 30}}
          80.002  │                    │                    ┆ paused                ┏  pause c2
               ⋮  3 s pass
        3080.002  — calm: the rules now expect progress, even if a fault continues
      "
    `);
  });

  it('shows every crash and restart within the visible range', async () => {
    const events = await crashInSave();
    const last = events.findLast(({ type }) => type === 'return');
    if (!last) throw new Error('nobody was answered');
    const proof = events.filter(({ type }) => type === 'invoke').map(({ at }) => at);
    const fails = { rule: 'r', node: 'c1', text: 'it failed.' };
    events.splice(events.indexOf(last) + 1, 0, {
      ...fails,
      at: last.at,
      type: 'violation',
      proof: proof.map((at) => ({ at, node: 'c1', text: 'asked' })),
    });
    const around = { at: last.at, before: 3, after: 1 };
    const text = renderTimeline(events, { width: 92, describe: label, around });
    expect(text).toMatch(/╳ save torn[^]*╳ crash/);
    expect(text).toMatch(/● restarts/);
  });

  it('labels a forged message as a copy if the node already sent it', async () => {
    const events = await lostReply();
    const sent = events.filter((event) => event.type === 'send' && event.node === 'c1');
    const copies = sent.map((event) => ({ ...event, id: 90, forged: true }) as TraceEvent);
    const text = renderTimeline([...events, ...copies.slice(0, 1)], { width: 80, describe: label });
    expect(text).toMatch(/network's copy, deposit c1\.1/);
    const strange = copies.map((event) => ({ ...event, message: 'x' }) as TraceEvent);
    expect(renderTimeline([...events, ...strange], { width: 80 })).toMatch(/scripted, x/);
  });

  it('marks only the event that a proof row cites', async () => {
    const events = await lostReply();
    const saved = events.find(({ type }) => type === 'durable') as TraceEvent;
    const draw = (row: Proof): string[] => {
      const cited = events.map((one) =>
        one.type === 'violation' ? { ...one, proof: [row] } : one,
      );
      return renderTimeline(cited, { width: 80, describe: label }).match(/^! .*/gm) ?? [];
    };
    const row = { at: saved.at, node: 'bank', text: '' };
    expect(draw({ ...row, event: nameEvent(saved) })).toEqual([expect.stringContaining('saved')]);
    expect(draw(row)).toHaveLength(2);
    expect(draw({ ...row, node: 'c2' })).toEqual([]);
  });

  it('omits a hold that is released immediately', async () => {
    const events = await lostReply();
    const i = events.findIndex(({ type }) => type === 'send');
    const { at, node: from, to, id } = events[i] as EventOf<'send'>;
    const hold = { at, type: 'hold', id, from, to } as const;
    const held = events.toSpliced(i + 1, 0, hold, { ...hold, type: 'release' });
    const options = { width: 80, describe: label };
    expect(renderTimeline(held, options)).toBe(renderTimeline(events, options));
  });

  it('can be drawn in ASCII', async () => {
    const text = renderTimeline(await lostReply(), {
      width: 80,
      describe: label,
      unicode: false,
      from: 20,
    });
    expect(`\n${text}`).toMatchInlineSnapshot(`
      "
            ms  c1                                 bank
             :  8 events, 8 ms
      !  8.001  |                                  = saved books: balances.alice 10,
                |                                  | receipts 1, lastPage +1
      !  8.001  |                                x-+ c1: lost, reply c1.1 {receipt: 1,
                |                                  | balance: 10}
        20.000  +- deposit c1.1 -----------------. |
        22.000  |                                \`>|
      ! 28.001  |                                  = saved books: balances.alice
                |                                  | 10->20, receipts 1->2,...
      ! 28.001  | .--------------------------------+
        30.001  |<' reply c1.1 {receipt: 2, balance: 20}
        30.001  ^ returns #0: {status: ok, value: {receipt: 2, balance: 20}}
        30.001  !! bank breaks at-most-once: the deposit m1 has two entries in the
                   books. (proof: the rows marked !)
      "
    `);
  });

  it('shows the proof of a violation even outside the window', async () => {
    const around = { at: 60, before: 2, after: 0 };
    const text = renderTimeline(await lostReply(), { width: 80, describe: label, around });
    expect(`\n${text}`).toMatchInlineSnapshot(`
      "
            ms  c1                                 bank
             ⋮  8 events, 8 ms
      !  8.001  │                                  ■ saved books: balances.alice 10,
                │                                  │ receipts 1, lastPage +1
      !  8.001  │                                ✗─┤ c1: lost, reply c1.1 {receipt: 1,
                │                                  │ balance: 10}
             ⋮  3 events, 20 ms
      ! 28.001  │                                  ■ saved books: balances.alice
                │                                  │ 10→20, receipts 1→2, lastPage +1
      ! 28.001  │                                ◀─┤ c1: reply c1.1 {receipt: 2,
                │                                  │ balance: 20}
             ⋮  1 event, 2 ms
        30.001  △ returns #0: {status: ok, value: {receipt: 2, balance: 20}}
        30.001  !! bank breaks at-most-once: the deposit m1 has two entries in the
                   books. (proof: the rows marked !)
      "
    `);
  });

  it('shows the events in focus, with the surrounding restarts and faults', async () => {
    const focus = (event: TraceEvent) => event.type === 'durable';
    const text = renderTimeline(await crashInSave(), { width: 80, focus, nodes: ['c1', 'bank'] });
    expect(`\n${text}`).toMatchInlineSnapshot(`
      "
                  not shown: c2
              ms  c1                         bank                        faults
           0.000  ● starts                   ● starts
               ⋮  2 events, 8 ms
           8.001  │                          ■ saved books:
                  │                          │ balances.alice 10,…
               ⋮  5 events, 9.5 ms
          17.501  │                          ║                           ┏  cut c1 →
                  │                          ║                           ┃  bank
          17.501  │                          ╳ save torn: all of books   ┃┏ crash bank
                  │                          │ kept                      ┃┃
          17.501  │                          ╳ crash                     ┃┃
               ⋮  1 event, 20 ms
          37.501  │                                                      ┗┃ over
               ⋮  4 events, 20 ms
          57.501  │                          ● restarts                   ┗ over
               ⋮  3 events, 20.5 ms
          78.002  │                          ■ saved books:
                  │                          │ balances.alice 20→30,…
               ⋮  3 events, 3 s
        3080.002  — calm: the rules now expect progress, even if a fault continues
      "
    `);
  });

  it('names the hidden endpoint of a message at the visible endpoint', async () => {
    const events = await lostReply();
    const options = { width: 80, describe: label, from: 0 };
    const text = renderTimeline(events, { ...options, nodes: ['bank'] });
    expect(`\n${text}`).toMatchInlineSnapshot(`
      "
                not shown: c1, c2
            ms  bank
         0.000  ● starts
         0.000  — Alice deposits 10. The reply is lost, so the client asks again.
         2.000  │◀ c1: deposit c1.1
      !  8.001  ■ saved books: balances.alice 10, receipts 1, lastPage +1
      !  8.001  ├─✗ c1: lost, reply c1.1 {receipt: 1, balance: 10}
        22.000  │◀ c1: deposit c1.1
      ! 28.001  ■ saved books: balances.alice 10→20, receipts 1→2, lastPage +1
      ! 28.001  ├─▶ c1: reply c1.1 {receipt: 2, balance: 20}
        30.001  !! bank breaks at-most-once: the deposit m1 has two entries in the
                   books. (proof: the rows marked !)
      "
    `);
    expect(`\n${renderTimeline(events, { ...options, nodes: ['c1'] })}`).toMatchInlineSnapshot(`
      "
                not shown: bank, c2
            ms  c1
         0.000  ● starts
         0.000  — Alice deposits 10. The reply is lost, so the client asks again.
         0.000  ▽ call #0: call(0, bank, deposit, {memo: m1, account: alice, amount:
                │ 10})
         0.000  ├─▶ bank: deposit c1.1
      !  8.001  │✗ bank: lost, reply c1.1 {receipt: 1, balance: 10}
        20.000  ├─▶ bank: deposit c1.1
        30.001  │◀ bank: reply c1.1 {receipt: 2, balance: 20}
        30.001  △ returns #0: {status: ok, value: {receipt: 2, balance: 20}}
        30.001  !! bank breaks at-most-once: the deposit m1 has two entries in the
                   books. (proof: the rows marked !)
      "
    `);
  });

  it('renders a trace whose beginning is missing', async () => {
    const end = (await crashInSave()).filter(({ at }) => at > 15 && at < 60);
    expect(`\n${renderTimeline(end, { width: 80, describe: label })}`).toMatchInlineSnapshot(`
      "
            ms  bank                        c1                           faults
        17.001  ║ saving books              │
        17.501  ║                           │                            ┏  cut c1 →
                ║                           │                            ┃  bank
        17.501  ╳ save torn: all of books kept                           ┃┏ crash bank
        17.501  ╳ crash                     │                            ┃┃
        30.001                            ✗─┤ bank: cut, deposit c1.1    ┃┃
        37.501                              │                            ┗┃ over
        37.501   ✗a c2: released, lost: node down                         ┃
        50.001                           ◀b─┤ bank: deposit c1.1          ┃
        52.001   ✗b lost: node down         │                             ┃
        57.501  ● restarts                  │                             ┗ over
      "
    `);
  });

  it('becomes a list where the columns would be too narrow', async () => {
    const events = await lostReply();
    expect(renderTimeline(events, { width: 40 })).toBe(renderList(events, { width: 40 }));
  });

  it('uses color only on request', async () => {
    const events = await lostReply();
    const colored = renderTimeline(events, { width: 80, color: true });
    expect(colored).toContain('\x1b[1;31m!!');
    expect(colored.replace(/\x1b\[[\d;]*m/g, '')).toBe(renderTimeline(events, { width: 80 }));
  });
});

it('renders a run with more events than a function can take as arguments', () => {
  const gaps = Array.from({ length: 300_000 }, () => ({ eventCount: 1, ms: 1 }));
  expect(timeWidth(gaps, 0)).toBe(5);
});
