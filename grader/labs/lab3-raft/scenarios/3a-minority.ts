import { defineScenario } from '#kit/lab3';
import type { RequestVoteReply } from '../../../../labs/lab3-raft/types.ts';

export default defineScenario({
  steps: ['A2'],
  points: 1,
  title: 'a group with at most half of the servers never elects a leader.',
  note: '11-raft-elections#majority',
  cites: 'Raft §5.2',
  shape: 'story',
  witnesses: {
    granted: 'two servers were partitioned from the rest, and one voted for the other',
    healed: 'the cluster had a leader after the partition healed',
  },
  async run(story) {
    const { nemesis, dice } = story;
    const ids = story.startServers(dice.pick([4, 5]));
    const order = dice.shuffled(ids);
    const groups = [order.slice(0, 2), order.slice(2)] as const;
    story.on('deliver', ({ node, from, message }) => {
      // With pre-vote, a minority never gets as far as a real vote, so either kind counts.
      const granted = (message as { reply?: RequestVoteReply }).reply?.voteGranted === true;
      story.witness('granted', granted && [node, from].every((id) => groups[0].includes(id)));
    });
    nemesis.beginFault({ kind: 'halves', groups });
    await story.sleep(dice.between(1200, 2000));
    story.witness('healed', await story.healCluster());
  },
});
