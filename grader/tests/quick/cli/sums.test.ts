import { expect, test } from 'vitest';
import { parseSum } from '../../../cli/args/targets.ts';
import { gradescopeCommand } from '../../../cli/commands/gradescope.ts';
import { chooseScenarios } from '../../../engine/parent/scenarios/choose-scenarios.ts';
import { readSuite } from '../../../engine/parent/scenarios/suite.ts';

async function listIds(sum: string): Promise<string[]> {
  const target = parseSum(sum);
  return chooseScenarios(await readSuite(target.lab), target, undefined).map(({ id }) => id);
}

test.each(['lab1a+lab1b', 'LAB1B2+lab1a', 'lab1a+lab1a1', 'lab1b1+lab1b2'])(
  '%s selects each scenario of its pieces once',
  async (sum) => {
    const pieces = await Promise.all(sum.split('+').map(listIds));
    expect((await listIds(sum)).toSorted()).toEqual([...new Set(pieces.flat())].toSorted());
  },
);

test.each([
  ['lab1a+lab2a', 'only one lab'],
  ['lab1a+', 'There is no lab ""'],
  ['lab1a+lab1z', 'has no part Z'],
  ['lab1a+lab1e', 'includes a challenge'],
])('gradescope rejects %s', async (sum, sentence) => {
  const words = [sum, 'no-such-folder/autograder.zip'];
  await expect(gradescopeCommand({ words, flags: {} })).rejects.toThrow(sentence);
});
