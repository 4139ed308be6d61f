import { defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['E1'],
  points: 1,
  title: 'a server that can send but not receive neither deposes the leader nor floods it.',
  note: '23-raft-challenges#pre-vote',
  cites: 'Ongaro, dissertation §9.6',
  shape: 'story',
  extraRules: ['pre-vote-first', 'refuses-while-led', 'pre-vote-changes-nothing', 'few-messages'],
  // Far above the normal heartbeat traffic. Catches a server that retries pre-votes with no delay.
  options: { messages: 2500, budgetPeriod: 15_000 },
  witnesses: {
    deaf: 'a leader stayed leader after a follower had received nothing for over a second',
  },
  async run(story) {
    const { dice, nemesis } = story;
    story.startServers(5, { preVote: true });
    const leader = await story.waitForLeader();
    if (leader === undefined) return;
    const [deaf = ''] = dice.shuffled(story.otherServers(leader));
    const cuts = story.otherServers(deaf).map((id) => nemesis.cutOneWay(id, deaf));
    await story.sleep(dice.between(1500, 2500));
    story.witness('deaf', story.isLeader(leader));
    await story.proposeToLeader();
    for (const cut of cuts) cut.end();
  },
});
