import { defineScenario } from '#kit/lab4';

export default defineScenario({
  title: 'a leader that is cut off with a request still answers it.',
  steps: ['A2'],
  points: 5,
  finalCheck: true,
  variesSetup: false,
  async run(story) {
    story.startServers(3);
    story.startClients(['c1'], 0);
    const leader = (await story.waitForLeader()) ?? 'n1';
    story.nemesis.beginFault({ kind: 'halves', groups: [[leader], story.otherServers(leader)] });
    void story.ask('c1', leader, { op: 'put', key: 'x', value: 'v' });
    await story.sleep(1500);
  },
});
