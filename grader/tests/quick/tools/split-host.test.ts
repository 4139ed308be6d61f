import { expect, test } from 'vitest';
import { splitHost } from '../../support/split-host.ts';

const BUNDLE = `// grader/kit/story.ts
shared();
// grader/labs/lab1-rpc/scenarios/1a-one.ts
one();
// grader/labs/lab1-rpc/scenarios/1a-one-more.ts
more();
// program.ts
serve();
`;

const TASKS = [
  { type: 'run', scenario: '1a-one' },
  { type: 'record', run: { scenario: '1a-one' } },
  { type: 'run', scenario: '1a-one-more' },
  { type: 'shrink' },
];

function listKeys(bundle: string): string[] {
  const { sharedId, identifyScenario } = splitHost(bundle);
  return TASKS.map((task) => sharedId + identifyScenario(task));
}

test.each([
  ['one()', [true, true, false, false]],
  ['more()', [false, false, true, false]],
  ['shared()', [true, true, true, true]],
  ['serve()', [true, true, true, true]],
])('an edit to %s discards only the cached results that depend on it', (code, expected) => {
  const before = listKeys(BUNDLE);
  const after = listKeys(BUNDLE.replace(code, 'edited()'));
  expect(after.map((key, i) => key !== before[i])).toEqual(expected);
});
