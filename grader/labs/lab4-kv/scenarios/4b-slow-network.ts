import { crashMinority, defineScenario, restartRunning, varyLatency } from '#kit/lab4';

export default defineScenario({
  steps: ['B4'],
  earlierStep: 'B1',
  points: 0,
  title: 'calls succeed on a slow network, with a minority down and after a full restart.',
  note: '18-replicated-kv#retries',
  shape: 'story',
  witnesses: { answered: 'a call was answered after the restart' },
  async run(story) {
    const clerks = story.vary('clerks', [1, 4, 20]);
    story.startServers(story.vary('cluster size', [3, 5, 2, 4, 5]));
    story.startClients(['c1'], clerks);
    varyLatency(story);
    const callAll = () =>
      Promise.all(Array.from({ length: clerks }, (_, clerk) => story.append('c1', { clerk })));
    if (story.dice.chance(0.5)) await callAll();
    await story.waitForLeader();
    crashMinority(story);
    await callAll();
    await restartRunning(story);
    const outcomes = await callAll();
    story.witness(
      'answered',
      outcomes.some(({ status }) => status === 'ok'),
    );
  },
});
