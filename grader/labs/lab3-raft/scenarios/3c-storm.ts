import { generateStorm } from '#harness';
import { defineScenario, startTraffic } from '#kit/lab3';

const BUSY = 1500;

export default defineScenario({
  steps: ['C2'],
  points: 1,
  title: 'no committed command is lost, even if all servers crash.',
  note: '14-raft-persistence#after-a-restart',
  shape: 'swarm',
  seeds: 10,
  witnesses: {
    majority: 'a majority was down at once',
    torn: 'a server crashed during a save',
    applied: 'a server applied a command after its second restart',
  },
  async run(story) {
    const { dice, nemesis } = story;
    story.on('torn', () => story.witness('torn'));
    story.on('crash', () => story.witness('majority', story.serversUp().length < 2));
    story.on('probe', ({ name, life }) => story.witness('applied', name === 'apply' && life > 2));
    const victims = story.startServers(3);
    nemesis.setDials({ loss: dice.chance(0.5) ? 0 : dice.between(0, 0.1) });
    for (const node of victims)
      nemesis.beginFault({ kind: 'slow-disk', node, factor: dice.integer(1, 4) });
    nemesis.schedulePlan(
      generateStorm(story.seed, {
        victims,
        from: 400,
        until: BUSY,
        gap: [60, 350],
        down: [30, 250],
      }),
    );
    // Random crashes rarely interrupt a save, so schedule one that does.
    const node = dice.pick(victims);
    const [nth, after] = [dice.integer(3, 9), dice.between(0.1, 0.9)];
    nemesis.beginFaultWhen({ event: 'save', node, nth, after }, { kind: 'crash', node }, 100);
    const clients = startTraffic(story, { gap: 60 });
    await story.sleep(BUSY);
    clients.stop();
  },
});
