import { expect, test } from 'vitest';
import { addProbes } from '../../../../engine/recording/add-probes.ts';
import { listFunctionRuns } from '../../../../engine/recording/function-runs.ts';
import { isOpaque, previewValue } from '../../../../engine/recording/preview-value.ts';
import { callLines } from '../../../../formats/text/call-lines.ts';

/**
 * Summarizes a fake recording of two calls to a function, with 7 as every recorded value.
 * `returned` is how many of the calls have returned.
 */
function summarize(code: string, returned: number): string {
  const source = { mappings: [[[0, 0, 0, 0]]], files: [{ file: 'own.ts', lines: [code] }] };
  const recording = addProbes(code, source);
  const visits = recording.sites.map(({ isResult }, site) => ({
    site,
    count: isResult ? returned : 2,
    values: ['7'],
  }));
  return callLines('Ran', listFunctionRuns(recording, { visits }), { width: 100 }, 9).join().trim();
}

test("a destructured field isn't shown as the whole argument", () => {
  expect(summarize('function f(a = 1, { b }) { return b; }', 2)).toBe('Ran: f(7, b: 7) ×2 → 7');
});

test("one call's result isn't attributed to a call that hasn't returned", () => {
  expect(summarize('function f(a) { return a; }', 1)).toBe('Ran: f(7) ×2 → 7 | …');
});

test('a list of arguments shows that it leaves out the later calls', () => {
  const code = 'function f(a) { return a > 3; }';
  const source = { mappings: [[[0, 0, 0, 0]]], files: [{ file: 'own.ts', lines: [code] }] };
  const recording = addProbes(code, source);
  const visits = [1, 2, 3, 4].flatMap((call) =>
    recording.sites.map(({ isResult }, site) => ({
      site,
      call,
      count: 1,
      values: [String(isResult ? call > 3 : call)],
    })),
  );
  expect(callLines('Ran', listFunctionRuns(recording, { visits }), { width: 100 }, 9)).toEqual([
    '    Ran: f(1 | 2 | 3 | …) ×4 → false | true',
  ]);
});

test("a built-in namespace isn't shown as an empty object", () => {
  expect([JSON, Math, {}].map((one) => isOpaque(previewValue(one)))).toEqual([true, true, false]);
});
