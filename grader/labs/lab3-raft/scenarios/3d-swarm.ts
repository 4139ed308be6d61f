import { generateSwarm } from '#harness';
import {
  drawBadNetwork,
  defineScenario,
  drawClusterSize,
  startWideTraffic,
  walkCluster,
  type RaftStory,
} from '#kit/lab3';

const BUSY = 1500;

async function injectRandomFaults(story: RaftStory): Promise<void> {
  const { dice, nemesis } = story;
  const nodes = story.startServers(drawClusterSize(dice), {
    snapshotEvery: dice.integer(2, 20),
    ballast: dice.pick([0, 0, 10_000]),
    ...(dice.chance(0.5) && { snapshotAfter: dice.integer(0, 300) }),
  });
  nemesis.setDials(drawBadNetwork(dice));
  nemesis.schedulePlan(generateSwarm(story.seed, { nodes, until: BUSY }));
  // Make sure that at least one server restarts, whichever faults the swarm picks.
  const at = dice.between(800, BUSY - 500);
  const crash = { kind: 'crash', node: dice.pick(nodes), for: dice.between(30, 400) } as const;
  nemesis.schedulePlan([{ ...crash, id: 'another life', at }]);
  startWideTraffic(story, { for: BUSY, gap: dice.between(30, 90) });
  await story.sleep(BUSY);
}

const CASES = {
  randomFaults: { seeds: [1], every: 10, name: 'faults are injected at random times' },
};

export default defineScenario({
  steps: ['D3'],
  points: 1,
  title: 'a service reaches the same state from snapshots and from entries.',
  note: '15-raft-snapshots#installing-a-snapshot',
  shape: 'swarm',
  seeds: 100,
  cases: CASES,
  witnesses: {
    restored: 'a service was restored from a snapshot and then applied more entries',
    crash: 'a server crashed',
    leaders: 'three servers chosen by the scenario each won an election',
  },
  async run(story) {
    const restored = new Set<string>();
    story.on('probe', ({ node, name }) => {
      if (name === 'restore') restored.add(node);
      story.witness('restored', name === 'apply' && restored.has(node));
    });
    story.on('crash', () => story.witness('crash'));
    // Nine out of ten runs use `walkCluster` instead of random faults.
    if (story.isCase(CASES.randomFaults)) await injectRandomFaults(story);
    else story.witness('leaders', (await walkCluster(story, { snapshots: true })) >= 3);
  },
});
