import { expect, test } from 'vitest';
import { generateStorm } from '#harness';
import { kit, reachAgreement, startTraffic, type RaftStory } from '#kit/lab3';
import type { Start } from '../../../../labs/lab3-raft/node.ts';
import { start as solution } from '../../../../solutions/lab3-raft/index.ts';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { runOnce } from '../../../engine/run/run.ts';
import { completeOwnTest } from '../../../kit/own-test.ts';
import type { ScenarioOf } from '../../../kit/scenario.ts';
import * as idle from '../../../labs/lab3-raft/mutants/b44-idle-leader-repairs-nothing.ts';
import { startWithLeader } from '../../../labs/lab3-raft/mutants/shared/start-with.ts';
import { findLab } from '../../../labs/run-scenario.ts';

type Fields = Partial<ScenarioOf<RaftStory>> & Pick<ScenarioOf<RaftStory>, 'run'>;

function runCustom(start: Start, fields: Fields, seed = 1) {
  const scenario = completeOwnTest({ title: 'custom', ...fields }, findLab('lab3'));
  return runOnce({ kit, scenario, program: () => ({ start }), seed: `1/custom/${seed}` });
}

test.each([1, 2, 3, 4])('the check ends endless faults and traffic: seed %i', async (seed) => {
  const run = async (story: RaftStory): Promise<void> => {
    const victims = story.startServers(3, { snapshotEvery: 5 });
    story.nemesis.schedulePlan(generateStorm(story.seed, { victims, until: 60_000 }));
    startTraffic(story, { gap: 100 });
    await story.sleep(1000);
    story.crash(...victims);
  };
  const fields = { steps: ['D3'], shape: 'swarm', finalCheck: true, variesSetup: true } as const;
  const { verdict, at } = await runCustom(solution, { ...fields, run }, seed);
  expect(verdict).toBe('pass');
  expect(at).toBeGreaterThan(1500);
  expect(at).toBeLessThan(6000);
});

test('step B2 requires a command on every disk, but only if the scenario opts in', async () => {
  const start = startWithLeader(
    class extends Leadership {
      protected override appendEntriesArgs(nextIndex: number) {
        return { ...super.appendEntriesArgs(nextIndex), entries: [] };
      }
    },
  );
  const run = async (story: RaftStory): Promise<void> => {
    story.startServers(2);
    await story.waitForLeader();
  };
  expect((await runCustom(start, { steps: ['B2'], run })).verdict).toBe('pass');
  const { violation } = await runCustom(start, { steps: ['B2'], run, finalCheck: true });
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
  const { violation } = await runCustom(idle.start, { ...fields, run });
  expect(violation?.text).toMatch(/has applied nothing beyond entry 1/);
});
