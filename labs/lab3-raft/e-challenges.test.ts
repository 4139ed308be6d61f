/** Part E: a sample scenario to run and copy. Run with `npm run open lab3`. */
import { runScenario } from '#kit';
import { defineScenario } from '#kit/lab3';
import { expect, test } from 'vitest';

const loose = defineScenario({
  steps: ['E1'],
  points: 0,
  title: 'a server that is partitioned for two seconds starts no election.',
  note: '23-raft-challenges#pre-vote',
  shape: 'story',
  extraRules: ['pre-vote-first', 'refuses-while-led', 'pre-vote-changes-nothing'],
  witnesses: {},
  async run(story) {
    story.startServers(3, { preVote: true });
    const leader = await story.waitForLeader();
    const [other = ''] = leader === undefined ? [] : story.otherServers(leader);
    const cut = story.nemesis.isolate(other);
    await story.sleep(2000);
    cut.end();
    story.nemesis.endAllFaults();
    await story.proposeToLeader();
    await story.sleep(2000);
  },
});

test('E1: a server that is partitioned for two seconds starts no election', async () => {
  const { run, timeline } = await runScenario(loose, { lab: 'lab3' });
  expect(run.verdict, timeline()).toBe('pass');
});
