import { expect, test } from 'vitest';
import { defineScenario, kit, runClerks, type KvStory } from '#kit/lab4';
import { solutionEntry } from '../../../course/paths.ts';
import { runOnce } from '../../../engine/run/run.ts';
import { findLab, loadProgram, runScenario } from '../../../labs/run-scenario.ts';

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

async function runWithIsolatedReplica(options = {}) {
  const scenario = defineScenario({
    ...options,
    title: 'A replica stays isolated.',
    steps: ['A3'],
    points: 1,
    shape: 'story',
    witnesses: {},
    async run(story) {
      story.startServers(3);
      story.world.beginFault({ kind: 'isolate', node: 'n2' });
    },
  });
  const lab = findLab('lab4');
  return runOnce({ kit, scenario, program: await loadProgram(solutionEntry(lab), lab), seed: '1' });
}

test('an unfinished check fails a built-in scenario, and only warns in others', async () => {
  const text = "The final check couldn't finish: n2 didn't catch up with the other replicas.";
  const violation = { rule: 'run-ends', text };
  expect(await runWithIsolatedReplica()).toMatchObject({ verdict: 'fail', violation });
  const custom = await runWithIsolatedReplica({ finalCheck: true });
  expect(custom).toMatchObject({ verdict: 'pass', warnings: [text] });
});
