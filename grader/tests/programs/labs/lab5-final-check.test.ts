import { expect, test } from 'vitest';
import { replaceKeys, type ShardStory } from '#kit/lab5';
import { writeAnswerCopy } from '../../../programs/answers/answer-copy.ts';
import { buildProgramAfter } from '../../../programs/answers/answers.ts';
import { solutionEntry } from '../../../course/paths.ts';
import { runOnce } from '../../../engine/run/run.ts';
import { completeOwnTest } from '../../../kit/own-test.ts';
import { findLab, loadKit, loadProgram } from '../../../labs/run-scenario.ts';

const lab = findLab('lab5');
const kit = await loadKit(lab.id);
const program = await loadProgram(solutionEntry(lab), lab, 'D');

const ENDINGS: Record<string, (story: ShardStory) => Promise<unknown>> = {
  'no nodes': async () => {},
  'no map': async (story) => story.startCluster({ groups: 1 }),
  'no directory': (story) => {
    story.startCluster({ groups: 1, controllers: 0 });
    return story.install(0, 'g1');
  },
  'no clients': (story) => {
    story.startCluster({ groups: 2, transactions: true });
    return story.join(['g1', 'g2']);
  },
  'crashed nodes and pending calls': async (story) => {
    story.startCluster({ groups: 2, servers: 3 });
    story.startClients(['c1', 'c2']);
    await story.join(['g1']);
    await story.settle('c1');
    void Promise.all([story.join(['g2']), story.put('c1'), story.put('c2')]);
    await story.sleep(20);
    story.crash('s1', 'k1', 'c1', 'g1a');
  },
};

test.each(Object.entries(ENDINGS))('a custom scenario may end with %s', async (title, run) => {
  const scenario = completeOwnTest({ title, run, finalCheck: true, variesSetup: true }, lab);
  for (const seed of ['custom/2', 'custom/3']) {
    const { verdict, violation, error, warnings } = await runOnce({ kit, scenario, program, seed });
    expect({ verdict, violation, error, warnings }).toEqual({ verdict: 'pass' });
  }
});

test.each([2, 5])('asking for %i servers per group is an error', async (servers) => {
  const run = async (story: ShardStory): Promise<void> =>
    story.startCluster({ groups: 1, servers, controllers: 0 });
  const scenario = completeOwnTest({ title: 'group size', run }, lab);
  expect(await runOnce({ kit, scenario, program, seed: 'custom/1' })).toMatchObject({
    verdict: 'broken',
    error: expect.stringContaining(`can't start ${servers} servers per group. Use 1 or 3.`),
  });
});

const lockKeys = (story: ShardStory) => replaceKeys(story, 'c1', ['a', 'b'], [null, null]);

const ABANDONED_LOCKS: Record<string, (story: ShardStory) => Promise<unknown>> = {
  'a deadline before the decision': (story) => {
    story.nemesis.isolate('g2');
    return lockKeys(story);
  },
  'a deadline after the decision': async (story) => {
    story.nemesis.drop({ to: 'g2', method: 'DecideTransaction' });
    await Promise.all([lockKeys(story), story.sleep(11_000)]);
  },
  'a crashed client': async (story) => {
    const lost = story.nemesis.drop({ method: 'DecideTransaction' });
    void lockKeys(story);
    await story.until(() => lost.count > 0, 5000);
    story.crash('c1');
  },
  'a late prepare': async (story) => {
    const held = story.nemesis.hold({ to: 'g1', method: 'PrepareTransaction', times: 1 });
    await lockKeys(story);
    await story.sleep(100);
    held.release();
    await story.sleep(100);
  },
};

const beforeD3 = writeAnswerCopy(lab, 'lab5d2', buildProgramAfter(lab, 'D2'));
const withoutRecovery = await loadProgram(`${beforeD3}/index.ts`, lab, 'D');

test.each(Object.entries(ABANDONED_LOCKS))(
  'only D3 must clear the lock of %s',
  async (title, end) => {
    const run = async (story: ShardStory): Promise<void> => {
      story.startCluster({ groups: 2, transactions: true });
      story.startClients(['c1', 'c2']);
      await story.join(['g1', 'g2']);
      await story.move(0, 'g1');
      await story.move(1, 'g2');
      await end(story);
    };
    const verdicts = [];
    for (const step of ['D2', 'D3']) {
      const scenario = completeOwnTest({ title, run, steps: [step], finalCheck: true }, lab);
      const outcome = await runOnce({ kit, scenario, program: withoutRecovery, seed: 'custom/1' });
      verdicts.push(outcome.warnings ?? outcome.verdict);
    }
    expect(verdicts).toEqual(['pass', 'fail']);
  },
);
