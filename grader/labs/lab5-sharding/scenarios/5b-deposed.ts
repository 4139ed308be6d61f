import { parseClientReply } from '#kit/lab4';
import { defineScenario, fillLog, parseStep, type ShardStory } from '#kit/lab5';

const SERVERS = ['g1a', 'g1b', 'g1c'];

/** Partitions a node from `others` until `end` is called. */
function cutOff({ nemesis }: ShardStory, node: string, others: readonly string[]) {
  const cuts = others.map((other) => nemesis.cut(node, other));
  return { end: () => cuts.forEach((cut) => cut.end()) };
}

export default defineScenario({
  steps: ['B3', 'B5'],
  points: 2,
  title: 'a deposed leader can neither install a shard nor restore a deleted one.',
  note: '19-sharding#deleting-the-old-copy',
  shape: 'story',
  witnesses: { restored: 'a deposed leader got a snapshot that was made after its shard had left' },
  async run(story) {
    story.startCluster({ groups: 2, servers: 3 });
    story.startClients(['c1', 'c2'], 4);
    await story.join(['g1', 'g2']);
    await story.move(0, 'g1');
    let leader = '';
    story.on('send', ({ node, message }) => {
      const isAnswer = SERVERS.includes(node) && parseClientReply(message)?.reply.status === 'ok';
      if (isAnswer) leader ||= node;
    });
    await story.append('c1');
    const others = SERVERS.filter((server) => server !== leader);
    const old = cutOff(story, leader, others);
    await story.move(0, 'g2');
    await fillLog(story, 'c2', 'g1');
    // Now the only server of g1 that k1 can reach is the deposed leader.
    const rest = cutOff(story, 'k1', others);
    let isAsked = false;
    story.on('deliver', ({ node, message }) => {
      isAsked ||= node === leader && parseStep(message)?.method === 'InstallShard';
    });
    story.on('probe', ({ node, name }) =>
      story.witness('restored', node === leader && name === 'restore'),
    );
    const comes = story.map.newest.shards.lastIndexOf('g2');
    const move = story.move(comes, 'g1');
    await story.waitForProgress(() => isAsked);
    old.end();
    await story.sleep(500);
    rest.end();
    await move;
    await Promise.all([story.append('c1'), story.append('c2', { key: 'abcdefgh'.charAt(comes) })]);
  },
});
