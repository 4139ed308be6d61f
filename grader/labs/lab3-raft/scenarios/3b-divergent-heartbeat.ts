import { startWithPuppets, PuppetLeader, defineScenario, repeatTerm } from '#kit/lab3';

export default defineScenario({
  steps: ['B1'],
  points: 1,
  title: 'a follower rejects a heartbeat if the logs do not match.',
  note: '12-raft-log#consistency-check',
  cites: 'Raft §5.3, Figure 2: AppendEntries 2',
  shape: 'story',
  finalCheck: { skip: 'step B1 requires only a follower, and the other servers are puppets' },
  witnesses: {
    shorter: 'n1 rejected a heartbeat because it had no entry at prevLogIndex',
    other: 'n1 rejected a heartbeat because its entry at prevLogIndex had a different term',
  },
  async run(story) {
    const { dice } = story;
    startWithPuppets(story);
    const agreed = dice.integer(0, 3);
    const tail = dice.integer(2, 4);
    const lost = new PuppetLeader(story, 'n2', 1, repeatTerm(agreed + tail, 1));
    await lost.append(0, lost.log.length);
    const leader = new PuppetLeader(story, 'n3', 2, [
      ...repeatTerm(agreed, 1),
      ...repeatTerm(tail + 2, 2),
    ]);
    const beats = dice.shuffled(['shorter', 'other'] as const);
    for (const what of beats) {
      const prev = what === 'shorter' ? leader.log.length : agreed + dice.integer(1, tail);
      const reply = await leader.append(prev, 0);
      story.witness(what, reply === false && lost.isFollowed());
    }
    await leader.append(agreed, tail + 2);
    await story.sleep(20);
  },
});
