import { proposeSequentially, defineScenario, varyClusterSize } from '#kit/lab3';

export default defineScenario({
  steps: ['B3'],
  points: 1,
  title: 'every server applies each command that the leader accepts.',
  note: '12-raft-log#commit',
  cites: 'Raft §5.3',
  shape: 'story',
  witnesses: { agreed: 'all servers applied six commands in sequence' },
  async run(story) {
    story.startServers(varyClusterSize(story));
    await story.healCluster();
    story.witness('agreed', await proposeSequentially(story, 6));
    await story.sleep(100);
  },
});
