import { expect, test } from 'vitest';
import { startTraffic, type BankStory } from '#kit/lab1';
import { solutionEntry } from '../../../course/paths.ts';
import { runOnce } from '../../../engine/run/run.ts';
import { completeOwnTest } from '../../../kit/own-test.ts';
import { findLab, loadKit, loadProgram } from '../../../labs/run-scenario.ts';

test('traffic with no gap makes no calls until the story yields', async () => {
  const lab = findLab('lab1');
  const [kit, program] = [await loadKit('lab1'), await loadProgram(solutionEntry(lab), lab)];
  const openCalls: number[] = [];
  const run = async (story: BankStory): Promise<void> => {
    story.addBank();
    story.addClients(['c1']);
    const earlierTimer = story.sleep(0);
    startTraffic(story, { nodes: ['c1'], clients: 1, open: 1, gap: 0, calls: 1 });
    await earlierTimer;
    openCalls.push(story.openCalls.size);
    await story.sleep(0);
    openCalls.push(story.openCalls.size);
    await story.waitForCalls();
  };
  const scenario = completeOwnTest({ steps: ['A1'], run } as never, lab);
  await runOnce({ kit, scenario, program, seed: 'no gap' });
  expect(openCalls).toEqual([0, 1]);
});
