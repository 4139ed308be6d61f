import { defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['A2'],
  points: 1,
  title: 'a leader stays leader and keeps sending heartbeats when a follower crashes.',
  note: '11-raft-elections#election-timers',
  cites: 'Raft §5.2',
  shape: 'story',
  extraRules: ['sends-heartbeats'],
  witnesses: { stays: 'a follower was down for three seconds, and the term stayed the same' },
  async run(story) {
    const { dice } = story;
    story.startServers(dice.pick([3, 3, 4]));
    const leader = await story.waitForLeader();
    if (leader === undefined) return;
    await story.sleep(dice.between(0, 200));
    const term = story.highestTerm();
    const gone = dice.pick(story.otherServers(leader));
    story.note(`${leader} leads. ${gone} crashes, and stays down.`);
    story.crash(gone);
    story.world.declareCalm();
    await story.sleep(3000);
    const stays = story.isLeader(leader) && story.highestTerm() === term;
    story.witness('stays', stays, `the term rose from ${term} to ${story.highestTerm()}`);
  },
});
