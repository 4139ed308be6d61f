import { agreeAfterCalm, defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['E1'],
  points: 1,
  title: 'a server that was cut off does not depose the leader.',
  note: '23-raft-challenges#pre-vote',
  cites: 'Ongaro, dissertation §9.6',
  shape: 'story',
  extraRules: ['pre-vote-first', 'refuses-while-led', 'pre-vote-changes-nothing'],
  witnesses: {
    away: 'a server was cut off for longer than the longest election timeout, and came back',
    next: 'another leader was elected after the first had crashed',
  },
  async run(story) {
    const { dice, nemesis } = story;
    story.startServers(3, { preVote: true });
    const leader = await story.waitForLeader();
    if (leader === undefined) return;
    const [other = ''] = dice.shuffled(story.otherServers(leader));
    const cut = nemesis.isolate(other);
    await story.proposeToLeader();
    await story.sleep(dice.between(1500, 2500));
    cut.end();
    await story.sleep(dice.between(500, 1000));
    story.witness('away', story.isLeader(leader));
    story.note(
      `${other} is cut off again, but misses no entry. It asks before a heartbeat arrives.`,
    );
    const unheard = nemesis.drop({ from: leader, to: other, kind: 'rpc' });
    const again = nemesis.isolate(other);
    await story.sleep(300);
    again.end();
    await story.sleep(1100);
    unheard.lift();
    await story.sleep(100);
    const term = story.leaderTerm();
    story.crash(leader);
    await story.waitForLeader({ above: term });
    story.witness('next', story.leaderTerm() > term);
    await agreeAfterCalm(story);
  },
});
