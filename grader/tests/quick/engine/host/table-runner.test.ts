import { expect, test } from 'vitest';
import { expect as tableExpect } from '../../../../engine/host/tasks/table-runner.ts';

test.each([
  [['frozen', undefined, null], '["frozen",undefined,null]'],
  [{ a: undefined, b: Number.NaN, c: -0 }, '{"a":undefined,"b":NaN,"c":-0}'],
  [new Map([['k', new Set([Infinity, 1n])]]), 'Map {"k" => Set {Infinity,1n}}'],
])('a failed open test prints its values faithfully: %#', (value, text) => {
  expect(() => tableExpect(1).toEqual(value)).toThrow(`expected ${text}, but got 1`);
});
