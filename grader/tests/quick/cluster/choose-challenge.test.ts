/** Tests when the cluster of Lab 5 runs Part D. */
import { expect, test } from 'vitest';
import { chooseChallenge } from '../../../cli/commands/cluster/choose-challenge.ts';
import { findLab } from '../../../labs/run-scenario.ts';

const lab = findLab('lab5');
const [, , partC, partD] = lab.parts;
const choose = (part, facts = {}) =>
  chooseChallenge(
    { lab, part },
    { challenge: partD, isWritten: true, isDefault: true, storedName: undefined, ...facts },
  );

test.each([
  ['once it is written', undefined, {}],
  ['on request', partD, { isDefault: false }],
  ['in a folder that it has used', undefined, { storedName: 'lab5d', isDefault: false }],
])('Part D runs %s', (_, part, facts) => {
  expect(choose(part, facts).advice).toBeUndefined();
});

test.each([
  [undefined, { isWritten: false }, /^Write it, or .* npm run cluster lab5 -- --solution$/],
  [partC, {}, /^Run npm run cluster lab5d$/],
  [undefined, { isDefault: false }, /^Run npm run cluster lab5d$/],
  [undefined, { storedName: 'lab5' }, /^The --data folder was made without Part D.* Run /],
  [undefined, { storedName: 'lab5', isWritten: false }, /made without Part D.* Write it/],
])('without Part D, the advice gives the real reason (%#)', (part, facts, advice) => {
  expect(choose(part, facts).advice).toMatch(advice);
});

test("Part D doesn't run on a folder that was made without it", () => {
  expect(() => choose(partD, { storedName: 'lab5' })).toThrow('was made without Part D');
});
