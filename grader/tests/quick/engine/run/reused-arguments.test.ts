import path from 'node:path';
import { expect, test } from 'vitest';
import { mutantFolder } from '../../../../course/paths.ts';
import { findLab, runScenario } from '../../../../labs/run-scenario.ts';
import { readSuite } from '../../../../engine/parent/scenarios/suite.ts';

test('a timeline shows that the application changes the object that it passed', async () => {
  const lab = findLab('lab1');
  const found = (await readSuite(lab)).find(({ id }) => id === '1a-reused-arguments');
  if (!found) throw new Error('the scenario is gone');
  const entry = path.join(mutantFolder(lab), 'a14-passes-on-the-object.ts');
  const { run, timeline } = await runScenario(found.scenario, { lab: lab.id, entry });
  expect(run.violation?.rule).toBe('nothing-invented');
  expect(timeline()).toContain('the application changes its args object');
});
