import { expect, test } from 'vitest';
import { runClerks, type KvStory } from '#kit/lab4';
import { solutionEntry } from '../../../engine/paths.ts';
import { findLab, recordScenario, runScenario } from '../../../labs/run-scenario.ts';

const ENDINGS: Record<string, (story: KvStory) => unknown> = {
  'no clients': () => {},
  'all nodes down': (story) => {
    story.startClients(['c1']);
    story.crash('c1', ...story.serverIds);
  },
  'a scheduled fault': (story) =>
    story.nemesis.schedulePlan([{ id: 'f', kind: 'dials', dials: { loss: 1 }, at: 50 }]),
  'endless traffic': (story) => {
    story.startClients(['c1']);
    void runClerks(story, { gap: 500, until: Infinity });
  },
  settle: (story) => story.settle(),
};

test.each(Object.keys(ENDINGS))("Lab 4's final check works after %s", async (title) => {
  const run = async (story: KvStory): Promise<void> => {
    story.startServers(3);
    await ENDINGS[title]?.(story);
  };
  const options = { lab: 'lab4', entry: solutionEntry(findLab('lab4')), seed: 'custom/5' };
  const result = await runScenario({ title, finalCheck: true, variesSetup: true, run }, options);
  expect([result.run.verdict, result.run.warnings]).toEqual(['pass', undefined]);
  // Make sure that the final check reached its last stage, which compares the replicas.
  const lastPeek = result.events.findLast((one) => one.type === 'invoke' && one.method === 'peek');
  expect(lastPeek).toMatchObject({ args: ['final'] });
});

test("Lab 4's final check warns about a replica that it can't compare", async () => {
  const run = async (story: KvStory): Promise<void> => {
    story.startServers(3);
    story.world.beginFault({ kind: 'isolate', node: 'n2' });
  };
  const options = { lab: 'lab4', entry: solutionEntry(findLab('lab4')) };
  const result = await recordScenario({ title: '', steps: ['A3'], finalCheck: true, run }, options);
  expect(result.run).toMatchObject({
    verdict: 'pass',
    warnings: [expect.stringContaining("couldn't compare n2")],
  });
});
