import { expect, test, vi } from 'vitest';
import { judgeScenario } from '../../../engine/parent/score/score.ts';
import { solutionEntry } from '../../../course/paths.ts';
import { openSubmission } from '../../../engine/parent/submission/submission.ts';
import { addSuiteMistakes } from '../../../suites/suite-mistakes.ts';
import { findLab, loadKit, runScenario } from '../../../labs/run-scenario.ts';
import { createHostInProcess } from '../../support/host-in-process.ts';

const lab = findLab('lab3');
const entry = solutionEntry(lab);
const WARNING = 'story.restart does nothing to a running server. Call story.crash first.';

const createScenario = (crashed: string[]) => ({
  steps: ['A1'],
  witnesses: {},
  async run(story) {
    const servers = await story.startServers(3);
    await story.sleep(10);
    story.crash(...crashed);
    story.restart(...servers);
  },
});

test.each([
  [[], [[WARNING]]],
  [['n1'], []],
])('a custom test that crashes %j and restarts all nodes warns: %j', async (crashed, said) => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  await runScenario(createScenario(crashed), { lab: lab.id, entry });
  expect(warn.mock.calls).toEqual(said);
  warn.mockRestore();
});

test.each([
  { kind: "the suite's own", isBuiltIn: false, said: [`mine: ${WARNING}`] },
  { kind: 'built in', isBuiltIn: true, said: [] },
])("a scenario that is $kind passes, and the suite's author sees $said", async (example) => {
  const { isBuiltIn, said } = example;
  const scenario = createScenario([]);
  const { program } = await openSubmission(lab, entry);
  const seeds = [{ number: 1, seed: 'one' }];
  const settings = { keepGoing: false, rerunRate: 0, tailSize: 0 };
  const task = { type: 'run', scenario: 'mine', seeds, ...settings };
  const host = createHostInProcess(await loadKit(lab.id), { mine: scenario });
  const mine = { id: 'mine', part: lab.parts[0], scenario, isBuiltIn };
  const row = judgeScenario(mine, seeds, false, await host.run(program, task), program.mapStack);
  const suite = { lab, entries: [mine], manifest: { shows: 'claim', showsFor: {} } };
  const { remarks } = addSuiteMistakes({ rows: [row] }, suite);
  expect([row.verdict, remarks]).toEqual(['pass', said]);
});
