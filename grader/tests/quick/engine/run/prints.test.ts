import { Console } from 'node:console';
import { expect, test } from 'vitest';
import type { TraceEvent } from '#harness';
import { createConsole } from '../../../../engine/language/create-console.ts';
import { isPrint, type Print } from '../../../../engine/protocol/print-log.ts';
import { RunJudge } from '../../../../engine/run/run-judge.ts';
import { TraceTail } from '../../../../engine/run/trace-tail.ts';
import { missingPrintLines } from '../../../../formats/text/print-lines.ts';
import { createStyle } from '../../../../formats/text/terminal-style.ts';
import { addRules, type LabKit } from '../../../../kit/lab-kit.ts';
import type { Rule } from '../../../../kit/monitor.ts';
import { bootNode, TestRun } from '../../../support/harness/worlds.ts';

const createPrint = (at: number, node = 'n1'): Print => ({
  type: 'say',
  at,
  node,
  life: 1,
  text: `at ${at}`,
});

test.each(['throw', 'crash', 'end'])('a print between a save and the %s is traced', async (end) => {
  const trace: TraceEvent[] = [];
  const n1 = bootNode((env, life) => {
    env.disk.save({ a: 1 });
    life.print('saved');
    env.trace('state', { vote: undefined, peers: new Set([2]) });
    if (end === 'throw') throw new Error('after the prints');
  });
  const run = new TestRun({ observers: [(event) => trace.push(event)] }).start({ n1 });
  await run.runToEnd(async (world) => {
    await world.sleep(0.5);
    if (end === 'crash') world.crash('n1');
  });
  expect(trace.filter(isPrint)).toMatchObject([
    { at: 0, text: 'saved' },
    { at: 0, text: 'state', details: '{"vote":undefined,"peers":Set{2}}' },
  ]);
  // The output stays hidden from scenarios, because the save never became durable.
  expect(run.of('say')).toEqual([]);
});

test("only a suite's monitors see prints", () => {
  const seen: string[] = [];
  const createBook = (id: string) => ({
    rules: [{ id } as Rule],
    monitors: [{ rules: [id], create: () => ({ observe: () => void seen.push(id) }) }],
  });
  const kit = addRules({ rules: createBook('lab') } as unknown as LabKit, createBook('suite'));
  new RunJudge(kit, kit.rules.rules, {} as never).observe(createPrint(0));
  expect(seen).toEqual(['suite']);
});

test('console has every standard method, fills in placeholders and calls no getter', () => {
  const lines: string[] = [];
  const own = createConsole((text) => lines.push(text)) as Console;
  const methods = Object.keys(new Console(process.stdout));
  expect(Object.keys(own)).toEqual(expect.arrayContaining(methods));
  own.log('term %d of %s, 5%% %d', 3, 'n1');
  own.log('100%%');
  own.assert(true, 'unseen');
  own.assert(false, 'index', 2);
  own.count();
  own.count();
  own.table([
    {
      get id() {
        return lines.push('called');
      },
    },
  ]);
  expect(lines).toEqual([
    'term 3 of n1, 5% %d',
    '100%%',
    'Assertion failed: index 2',
    'default: 1',
    'default: 2',
    '[{"id":[getter]}]',
  ]);
});

test("a flood of prints displaces neither events nor another node's last prints", () => {
  const tail = new TraceTail(2);
  const first: TraceEvent[] = [
    { type: 'calm', at: 0 },
    createPrint(0, 'n2'),
    { type: 'note', at: 0, text: '' },
  ];
  for (const event of first) tail.observe(event);
  for (let at = 1; at <= 500; at++) tail.observe(createPrint(at));
  const events = tail.finish().tail;
  expect(events.slice(0, 3)).toMatchObject(first);
  expect(events.at(-1)).toEqual(createPrint(500));
  expect(events.length).toBeLessThan(30);
  const style = createStyle({ env: {}, tty: false, columns: 100, platform: 'linux' });
  expect(missingPrintLines(events, undefined, style).join(' ')).toContain(
    `${503 - events.length} earlier prints are missing`,
  );
});
