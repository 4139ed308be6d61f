import { generateSwarm } from '#harness';
import {
  drawBadNetwork,
  defineScenario,
  drawClusterSize,
  reachAgreement,
  startWideTraffic,
  waitsForWitnesses,
} from '#kit/lab3';
import { sleepThroughFaults } from '#kit/wide';

const BUSY = 1500;

export default defineScenario({
  steps: ['C2'],
  points: 1,
  title: 'all servers apply the same commands in the same order, under any mix of faults.',
  note: '13-raft-safety#leader-completeness',
  shape: 'swarm',
  seeds: 10,
  witnesses: {
    crash: 'a server crashed after applying a command',
    applied: 'the servers applied thirty entries in total',
  },
  async run(story) {
    const { dice, nemesis } = story;
    let applied = 0;
    const used = new Set<string>();
    story.on('probe', ({ node, name }) => {
      if (name !== 'apply') return;
      used.add(node);
      story.witness('applied', ++applied === 30);
    });
    let hasCrashed = false;
    story.on('crash', ({ node }) => story.witness('crash', (hasCrashed ||= used.has(node))));
    const nodes = story.startServers(drawClusterSize(dice));
    nemesis.setDials(drawBadNetwork(dice));
    nemesis.schedulePlan(generateSwarm(story.seed, { nodes, until: BUSY }));
    // Make sure that at least one server restarts, whichever faults the swarm picks.
    const at = dice.between(800, BUSY - 500);
    const crash = { kind: 'crash', node: dice.pick(nodes), for: dice.between(30, 400) } as const;
    nemesis.schedulePlan([{ ...crash, id: 'another life', at }]);
    startWideTraffic(story, { for: BUSY, gap: dice.between(40, 140) });
    await sleepThroughFaults(story, BUSY);
    while (applied < 30 && waitsForWitnesses(story) && story.now() < 4 * BUSY)
      await reachAgreement(story, 1, BUSY);
    // Crash a server now if the scheduled crash came before anything was applied, which can happen
    // with long election timeouts.
    if (!hasCrashed) story.crash(...[...used].slice(0, 1));
  },
});
