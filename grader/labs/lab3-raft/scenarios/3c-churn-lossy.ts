import type { NodeId } from '#harness';
import { defineScenario, startTraffic, type OngoingFault } from '#kit/lab3';

const BUSY = 1500;

export default defineScenario({
  steps: ['C2'],
  points: 1,
  title: 'committed commands survive crashes and lost messages.',
  note: '14-raft-persistence#after-a-restart',
  shape: 'swarm',
  seeds: 10,
  witnesses: {
    both: 'one server crashed while another was partitioned',
    applied: 'a restarted server applied a command',
  },
  async run(story) {
    const { dice, nemesis } = story;
    story.on('probe', ({ name, life }) => story.witness('applied', name === 'apply' && life > 1));
    const ids = story.startServers(5);
    nemesis.makeUnreliable();
    const clients = startTraffic(story, { gap: 90 });
    const cutOff = new Map<NodeId, OngoingFault>();
    while (story.now() < BUSY) {
      await story.sleep(dice.between(50, 350));
      if (dice.chance(0.3)) {
        const node = story.leader() ?? dice.pick(ids);
        if (!cutOff.has(node)) cutOff.set(node, nemesis.isolate(node));
      }
      if (dice.chance(0.5)) {
        story.crash(dice.pick(ids));
        story.witness('both', cutOff.size > 0);
      }
      for (const id of ids) {
        const missing = story.serversUp().length - cutOff.size < 3;
        if (!story.isUp(id) && (missing || dice.chance(0.4))) story.restart(id);
        if (!cutOff.has(id) || !(missing || dice.chance(0.3))) continue;
        cutOff.get(id)?.end();
        cutOff.delete(id);
      }
    }
    clients.stop();
  },
});
