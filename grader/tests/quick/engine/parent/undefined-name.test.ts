import { expect, test } from 'vitest';
import { withUndefinedName } from '../../../../engine/parent/explain/undefined-name.ts';
import { describeFailure } from '../../../../formats/text/failure-lines.ts';

const TEXT = 'c1 threw in a handler: TypeError: check is not a function';

function describe(code: string): string {
  const violation = { rule: 'no-throw', node: 'c1', at: 0, text: TEXT, proof: [] };
  const failure = { violation, trace: { run: { violation }, tail: [] }, places: [] };
  return describeFailure(withUndefinedName({ failure }, code).failure);
}

test.each([
  'check(1);',
  'new check();',
  // The editor's bundler gives each module a function of its own.
  '(() => { function check() {} check(); })(); (() => check())();',
  'const a = { check() {} }; function f(b) { check(b); }',
])('a call of a name that nothing declares is explained: %s', (code) => {
  const advice = 'import or declare it (`import type` brings in only types)';
  expect(describe(code)).toBe(`${TEXT}. The name check is not defined: ${advice}.`);
});

test.each([
  'const check = 1; check();',
  'function f(check) { return () => check(); }',
  'function f({ a: [check] }) { check(); }',
  'function check() {} function f() { check = 1; } check();',
  'try {} catch (check) { check(); }',
  'a.check();',
])('a declared name is not called undefined: %s', (code) => {
  expect(describe(code)).toBe(TEXT);
});
