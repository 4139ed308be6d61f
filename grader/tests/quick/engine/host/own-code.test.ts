/** Which calls and iterations are shown for one effect of an event that has several. */
import { expect, test } from 'vitest';
import { listOmittedFunctions } from '../../../../engine/parent/evidence/own-code.ts';
import { listFunctions, listWaits } from '../../../../engine/parent/evidence/turn-listing.ts';
import { recordMethods } from '../../../support/record-methods.ts';

/** Three requests wait until `run` works through them as one batch. Their numbers are 10 to 30. */
async function recordBatch(result: string, loop = 'for (const tell of waiters) {', end = '}') {
  const recording = await recordMethods(
    [
      'const waiters = []; let last = 0;',
      `function execute(n) { return ${result}; }`,
      'async function wait() {',
      'const outcome = await new Promise((resolve) => waiters.push(resolve));',
      'return outcome.result; }',
      'async function run() { await sleep;',
      loop,
      'const n = last += 10;',
      `tell({ result: execute(n) }); ${end} }`,
      'const a = wait, b = wait, c = wait;',
    ],
    ['a', 'b', 'c', 'run'],
  );
  const turn = recording.turns.at(-1);
  const replies = turn.effects.filter(({ text }) => /[123]0/.test(text));
  expect(replies).toHaveLength(3);
  return replies.map((effect) => {
    const listed = listFunctions(recording, { ...turn, effects: [] }, effect);
    const values = listed.flatMap(({ lines }) => lines.map((line) => line.values)).join();
    return {
      titles: listed.map(({ title }) => title),
      numbers: [...new Set(values.match(/\b[123]0\b/g))],
      omitted: listOmittedFunctions(recording, turn, effect.own).map(
        (index) => recording.functions[index].name,
      ),
    };
  });
}

test('a reply has the call and the iteration that made the object that it awaited', async () => {
  const titles = [
    "run (this event's iteration)",
    'execute (one of 3 calls)',
    'wait (one of 3 calls)',
  ];
  expect(await recordBatch('{ n }')).toEqual(
    ['10', '20', '30'].map((number) => ({ titles, numbers: [number], omitted: [] })),
  );
});

test('the same goes for a batch in a callback', async () => {
  const shown = await recordBatch('{ n }', 'waiters.forEach((tell) => {', '});');
  expect(shown.map(({ numbers }) => numbers)).toEqual([['10'], ['20'], ['30']]);
  expect(shown[0].titles).toContain('execute (one of 3 calls)');
});

test("a reply that can't be traced has none of the batch's values", async () => {
  const shown = await recordBatch('n');
  expect(shown.map(({ numbers }) => numbers)).toEqual([['10'], ['20'], ['30']]);
  expect(shown[0]).toMatchObject({
    titles: [expect.stringMatching(/^run \(no values/), 'wait (one of 3 calls)'],
    omitted: ['execute'],
  });
});

test('tasks that are stuck have their own listing, not that of one that finished', async () => {
  const recording = await recordMethods(
    [
      'async function ask(name, promise) {',
      'await promise;',
      'return name; }',
      'function a() { void ask("stuck", new Promise(() => {})); return ask("done", sleep); }',
    ],
    ['a'],
  );
  const turns = recording.turns.map((turn) => ({ ...turn, effects: [] }));
  const [wait] = listWaits({ ...recording, turns }, 'n1');
  expect(wait.state).toBe('A task has been waiting here since 0.000 ms.');
  expect(wait.lines.map(({ values }) => values)).toEqual([
    'name = "stuck"; promise = a promise',
    'waits here',
    '',
  ]);
});
