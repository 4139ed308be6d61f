import { drawBadNetwork, parseReply, parseRequest, defineScenario, startTraffic } from '#kit/lab3';

const BUSY = 1400;

export default defineScenario({
  steps: ['D2'],
  points: 1,
  title: 'all servers reach the same state, even if snapshots are lost.',
  note: '15-raft-snapshots#installing-a-snapshot',
  shape: 'swarm',
  witnesses: {
    lost: 'an InstallSnapshot request or its reply was lost',
    installed: 'a server restored a snapshot from its leader and then applied more entries',
  },
  async run(story) {
    const { dice, nemesis } = story;
    const restored = new Set<string>();
    const snapshotMessages = new Set<number>();
    story.on('send', ({ id, message }) => {
      const method = parseRequest(message)?.method ?? parseReply(message)?.method;
      if (method === 'InstallSnapshot') snapshotMessages.add(id);
    });
    story.on('drop', ({ id }) => story.witness('lost', snapshotMessages.has(id)));
    story.on('probe', ({ node, name }) => {
      if (name === 'restore') restored.add(node);
      story.witness('installed', name === 'apply' && restored.has(node));
    });
    const ids = story.startServers(3, { snapshotEvery: dice.integer(3, 10) });
    nemesis.setDials(drawBadNetwork(dice));
    const clients = startTraffic(story, { gap: 45 });
    while (story.now() < BUSY) {
      await story.sleep(dice.between(50, 200));
      const cut = nemesis.isolate(dice.pick(ids));
      await story.sleep(dice.between(100, 600));
      cut.end();
      await story.sleep(dice.between(0, 300));
    }
    clients.stop();
  },
});
