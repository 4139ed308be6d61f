import { parseClientReply } from '#kit/lab4';
import { defineScenario } from '#kit/lab5';

export default defineScenario({
  steps: ['B3'],
  points: 3,
  title: 'after a move, every server of the new group has the shard.',
  note: '19-sharding#freeze-install-delete',
  shape: 'story',
  witnesses: { another: 'the leader of the new group crashed, and a different server answered' },
  async run(story) {
    story.startCluster({ groups: 2, servers: 3 });
    story.startClients(['c1', 'c2']);
    await story.join(['g1', 'g2']);
    await story.move(0, 'g1');
    await story.append('c1');
    // Give the followers time to apply the write.
    await story.sleep(150);
    await story.compareCopies();
    let last = '';
    story.on('send', ({ node, message }) => {
      if (parseClientReply(message)?.reply.status === 'ok') last = node;
    });
    await story.move(0, 'g2');
    await story.append('c2');
    const leader = last;
    story.crash(leader);
    await story.append('c1');
    story.witness('another', last !== leader);
  },
});
