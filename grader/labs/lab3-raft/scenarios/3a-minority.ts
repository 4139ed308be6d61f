import { matchRequests, parseReply, defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['A2'],
  points: 1,
  title: 'a group with at most half of the servers never elects a leader.',
  note: '11-raft-elections#majorities-and-quorums',
  cites: 'Raft §5.2',
  shape: 'story',
  witnesses: {
    granted: 'two servers were partitioned from the rest, and one voted for the other',
  },
  async run(story) {
    const { nemesis, dice } = story;
    const ids = story.startServers(dice.pick([4, 5]));
    const order = dice.shuffled(ids);
    const groups = [order.slice(0, 2), order.slice(2)] as const;
    story.on('deliver', ({ node, from, message }) => {
      const reply = parseReply(message);
      const granted = reply?.method === 'RequestVote' && reply.reply.voteGranted;
      story.witness('granted', granted && [node, from].every((id) => groups[0].includes(id)));
    });
    const partition = nemesis.beginFault({ kind: 'halves', groups });
    const duration = dice.between(1200, 2000);
    // Let pre-votes cross the partition, or the minority would never get to count real votes.
    if (await story.until(() => story.design.preVotes > 0, duration)) {
      story.note('Pre-votes now cross the partition, but only the two servers can exchange votes.');
      partition.end();
      nemesis.drop(matchRequests('RequestVote', { from: groups[1] }));
      nemesis.drop(matchRequests('RequestVote', { to: groups[1] }));
      nemesis.drop({ from: groups[1], kind: 'rpc', method: 'PreVote' });
      await story.sleep(duration);
    }
  },
});
