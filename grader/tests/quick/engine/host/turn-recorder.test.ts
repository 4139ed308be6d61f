import { expect, test } from 'vitest';
import { listFunctionRuns } from '../../../../engine/parent/evidence/function-runs.ts';
import { formatValues, listFunctions } from '../../../../engine/parent/evidence/turn-listing.ts';
import { recordMethods } from '../../../support/record-methods.ts';

const OTHER = 'function other() { return "v1"; }';

test.each([
  ['a plain return', [OTHER, 'function a() { other();', 'return "v1"; }'], [3]],
  [
    'an object returned through a wrapper',
    ['const make = () => ({});', 'const a = () => make();'],
    [1],
  ],
  ['a value from a Map', [OTHER, 'const a = () => new Map([[1, other()]]).get(1);'], [2]],
  ['no return', ['const other = () => null;', 'function a() { other(); }'], [undefined]],
  [
    'an async function that awaits another',
    [
      'async function get() { await sleep; return 1; }',
      'async function a() {',
      'const v = await get(); return v; }',
    ],
    [3],
  ],
  [
    'a call to resolve',
    [
      OTHER,
      'const a = () => new Promise((resolve) => sleep.then(() => { resolve("v1"); other(); }));',
    ],
    [undefined],
  ],
  [
    'two calls with the same result, one without a return statement',
    ['async function a() { await sleep; return null; }', 'async function b() { await sleep; }'],
    [undefined, undefined],
  ],
])('a result is attributed only to the line that returned it: %s', async (_, lines, expected) => {
  const { sites, turns } = await recordMethods(lines, ['a', 'b'].slice(0, expected.length));
  const answers = turns.flatMap(({ effects }) => effects.filter(({ type }) => type === 'return'));
  expect(answers.map(({ site = -1 }) => sites[site]?.line)).toEqual(expected);
});

test('a line does not count the runs of its callback as its own', async () => {
  const lines = ['function a() {', 'for (const i of [1, 2])', '[1, 2, 3].some((n) => n < 0); }'];
  const { sites, turns } = await recordMethods(lines, ['a']);
  const visited = (turns[0]?.visits ?? []).flatMap((visit) => {
    const site = sites[visit.site];
    return site?.line === 3 ? [[site, visit] as const] : [];
  });
  expect(formatValues(visited)).toMatch(/; 2 times$/);
});

test.each([
  [
    'one call resumes and the next one starts',
    'async function a() { await ask("g1"); await ask("g3"); }',
  ],
  ['two calls resume', 'async function a() { await Promise.all([ask("g1"), ask("g3")]); }'],
])("a listing has only one call's values if %s", async (_, caller) => {
  const lines = ['async function ask(to) {', 'const reply = await sleep.then(() => to);'];
  const recording = await recordMethods(
    [...lines, 'if (to.endsWith("1"))', 'return reply; }', caller],
    ['a'],
  );
  const turn = recording.turns.at(-1);
  const calls = listFunctionRuns(recording, turn).filter(({ name }) => name === 'ask');
  const listings = listFunctions(recording, { ...turn, effects: [] });
  const shown = [...calls, ...listings.filter(({ name }) => name === 'ask')];
  const groups = shown.map((one) => [...new Set(JSON.stringify(one).match(/g\d/g))]);
  expect(groups.map((one) => one.length)).toEqual([1, 1, 1, 1]);
});
