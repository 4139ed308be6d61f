/** Tests the final checks of Labs 6 and 7 with custom scenarios that end in an unusual state. */
import { describe, expect, test } from 'vitest';
import type { TraceEvent } from '#harness';
import type { GossipStory } from '#kit/lab6';
import type { ProjectStory } from '#kit/lab7';
import { solutionEntry } from '../../../course/paths.ts';
import { runOnce } from '../../../engine/run/run.ts';
import { completeOwnTest, type OwnTest } from '../../../kit/own-test.ts';
import { findLab, loadKit, loadProgram } from '../../../labs/run-scenario.ts';

async function runTest(id: string, fields: Omit<OwnTest, 'title'>, seed = 1) {
  const lab = findLab(id);
  const options = { title: '', finalCheck: true, variesSetup: true, limits: { events: 20_000 } };
  const events: TraceEvent[] = [];
  const { verdict, warnings } = await runOnce({
    kit: await loadKit(id),
    scenario: completeOwnTest({ ...options, ...fields }, lab),
    program: await loadProgram(solutionEntry(lab), lab),
    seed: `1/test/${seed}`,
    observers: [(event) => events.push(event)],
  });
  expect(verdict).toBe('pass');
  const final = events.slice(events.findIndex(({ type }) => type === 'note'));
  const answers = final.filter((event) => event.type === 'return');
  const faults = final.flatMap((one) =>
    one.type === 'fault' && one.phase === 'begin' ? [one.kind] : [],
  );
  return { warnings, answers, faults };
}

test.each(['lab6', 'lab7'])('%s: a scenario without nodes passes', async (lab) => {
  expect((await runTest(lab, { run: async () => {} })).answers).toEqual([]);
});

describe('lab6', () => {
  async function run(story: GossipStory): Promise<void> {
    story.startReplicas(3);
    await story.sleep(10);
    story.nemesis.crash('n1');
    story.nemesis.schedulePlan([{ id: 'late', kind: 'pause', node: 'n2', at: 5000 }]);
  }

  test.each([
    ['A1', []],
    ['A2', ['isolate']],
    ['A3', ['isolate', 'crash', 'crash', 'crash']],
  ])('step %s ends with the faults %j, and a write on every replica', async (step, expected) => {
    const { answers, faults } = await runTest('lab6', { run, steps: [step], shape: 'swarm' }, 3);
    const writers = answers.filter(({ method }) => method === 'write').map(({ node }) => node);
    expect(new Set(writers).size).toBe(3);
    expect(faults).toEqual(expected);
  });

  test('five replicas each read all of 100 keys before a new write can rescue them', async () => {
    async function useManyKeys(story: GossipStory): Promise<void> {
      story.startReplicas(5);
      for (let i = 0; i < 100; i++) await story.read('n1', `k${i}`);
    }
    const { answers } = await runTest('lab6', { run: useManyKeys });
    expect(answers.findIndex(({ method }) => method === 'write')).toBe(500);
  });
});

describe('lab7', () => {
  const startFive = async (story: ProjectStory) => void (await story.startServers('register', 5));

  test.each([
    ['A2', []],
    ['A4', ['crash', 'crash']],
    ['A5', ['isolate', 'isolate']],
  ])('step %s ends with the faults %j', async (step, expected) => {
    expect((await runTest('lab7', { run: startFive, steps: [step] }, 2)).faults).toEqual(expected);
  });

  test('every server answers, although traffic never stops', async () => {
    async function run(story: ProjectStory): Promise<void> {
      await startFive(story);
      story.nemesis.crash('n2');
      const readForever = (): Promise<void> => story.get('n1', 'x').then(readForever);
      void readForever();
    }
    const { answers } = await runTest('lab7', { run });
    expect(new Set(answers.map(({ node }) => node)).size).toBe(5);
    expect(answers.map(({ method }) => method)).toContain('put');
  });

  test.each([5, 100])('close to the event limit, all of %i keys are read', async (keys) => {
    async function run(story: ProjectStory): Promise<void> {
      await startFive(story);
      for (let i = 0; story.world.kernel.eventCount < 3000; i++)
        await story.put('n1', `k${i % keys}`, `v${i % keys}`);
    }
    const { answers, warnings } = await runTest('lab7', { run, limits: { events: 4000 } });
    const found = new Set(answers.map(({ value }) => value));
    const written = Array.from({ length: keys }, (_, i) => `v${i}`);
    expect(written.every((value) => found.has(value))).toBe(true);
    expect(warnings).toBeUndefined();
  });

  test("a dead majority is the scenario's problem, not the program's", async () => {
    async function run(story: ProjectStory): Promise<void> {
      await startFive(story);
      for (const node of story.servers.slice(2)) story.kill(node);
    }
    expect((await runTest('lab7', { run })).warnings).toEqual([expect.stringContaining('claim')]);
  });
});
