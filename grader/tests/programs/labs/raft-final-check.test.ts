import path from 'node:path';
import { expect, test } from 'vitest';
import { generateStorm } from '#harness';
import { kit, reachAgreement, startTraffic, type RaftStory } from '#kit/lab3';
import { gradingFolder, solutionEntry } from '../../../course/paths.ts';
import { runOnce } from '../../../engine/run/run.ts';
import { completeOwnTest } from '../../../kit/own-test.ts';
import type { ScenarioOf } from '../../../kit/scenario.ts';
import { findLab, loadProgram } from '../../../labs/run-scenario.ts';

type Fields = Partial<ScenarioOf<RaftStory>> & Pick<ScenarioOf<RaftStory>, 'run'>;

const lab = findLab('lab3');
const findMutant = (name: string): string => path.join(gradingFolder(lab), `mutants/${name}.ts`);

async function runCustom(entry: string, fields: Fields, seed = 1) {
  const scenario = completeOwnTest({ title: 'custom', ...fields }, lab);
  return runOnce({
    kit,
    scenario,
    program: await loadProgram(entry, lab),
    seed: `1/custom/${seed}`,
  });
}

test.each([1, 3, 4])('the check ends endless faults and traffic: seed %i', async (seed) => {
  const run = async (story: RaftStory): Promise<void> => {
    const victims = story.startServers(3, { snapshotEvery: 5 });
    story.nemesis.schedulePlan(generateStorm(story.seed, { victims, until: 60_000 }));
    startTraffic(story, { gap: 100 });
    await story.sleep(1000);
    story.crash(...victims);
  };
  const fields = { steps: ['D3'], shape: 'swarm', finalCheck: true, variesSetup: true } as const;
  const { verdict, at } = await runCustom(solutionEntry(lab), { ...fields, run }, seed);
  expect(verdict).toBe('pass');
  expect(at).toBeGreaterThan(1500);
  expect(at).toBeLessThan(6000);
});

test('step B2 requires a command on every disk, but only if the scenario opts in', async () => {
  const entry = findMutant('b46-sends-no-entries');
  const run = async (story: RaftStory): Promise<void> => {
    story.startServers(2);
    await story.waitForLeader();
  };
  expect((await runCustom(entry, { steps: ['B2'], run })).verdict).toBe('pass');
  const { violation } = await runCustom(entry, { steps: ['B2'], run, finalCheck: true });
  expect(violation?.text).toMatch(/accepted entry 1, .* hasn't saved it/);
});

test('an idle follower must catch up even where makes-progress is off, as in step E4', async () => {
  const run = async (story: RaftStory): Promise<void> => {
    story.startServers(3);
    await reachAgreement(story);
    story.nemesis.drop({ to: story.followers().slice(0, 1) });
    await reachAgreement(story, 2);
  };
  const fields = { steps: ['B3'], ignoredRules: ['makes-progress'], finalCheck: true } as const;
  const { violation } = await runCustom(findMutant('b44-idle-leader-repairs-nothing'), {
    ...fields,
    run,
  });
  expect(violation?.text).toMatch(/has applied nothing beyond entry 1/);
});

test('leaders that never last are still asked to replicate a command', async () => {
  const { default: scenario } = await import(
    path.join(gradingFolder(lab), 'scenarios/3b-back-up.ts')
  );
  const program = await loadProgram(findMutant('b29-steps-down-when-refused'), lab);
  const { violation } = await runOnce({ kit, scenario, program, seed: 'w/3b-back-up/12' });
  expect(violation?.rule).toBe('cluster-recovers');
});

test('the check goes on if a leader steps down at the instant of its heartbeat', async () => {
  const { default: scenario } = await import(
    path.join(gradingFolder(lab), 'scenarios/3d-swarm.ts')
  );
  const entry = path.join(gradingFolder(lab), 'variants/parts-a-to-d/hints-minus-one.ts');
  const program = await loadProgram(entry, lab);
  const run = await runOnce({ kit, scenario, program, seed: '1/3d-swarm/61/k60f814454c469326' });
  expect(run.verdict).toBe('pass');
  expect(run.at).toBeGreaterThan(1510); // The faults end at 1,500 ms.
});
