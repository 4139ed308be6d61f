import { expect, test } from 'vitest';
import { loadKit } from '../../../../labs/run-scenario.ts';

test.each([
  ['lab3', 'commit-majority', 'commit-own-term'],
  ['lab3', 'counts-by-newest', 'election-safety'],
  ['lab3', 'one-change-at-a-time', 'leader-completeness'],
  ['lab3', 'counts-by-newest', 'read-is-fresh'],
  ['lab3', 'election-timeout', 'steady-leader'],
  ['lab3', 'election-timeout', 'elects-a-leader'],
  ['lab3', 'timers-keep-running', 'elects-a-leader'],
  ['lab5', 'one-number-per-call', 'calls-succeed'],
  ['lab5', 'honest-outcome', 'serves-meanwhile'],
  ['lab5', 'tx/decided-once', 'shards-arrive'],
])('in %s, %s comes before its effect, %s', async (lab, cause, effect) => {
  const ids = (await loadKit(lab)).rules.rules.map(({ id }) => id);
  expect(ids.filter((id) => id === cause || id === effect)).toEqual([cause, effect]);
});
