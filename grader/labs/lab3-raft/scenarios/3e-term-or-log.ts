import { defineScenario, hasCommandOnDisk, RULES_OF_PRE_VOTES } from '#kit/lab3';

export default defineScenario({
  steps: ['E1'],
  points: 1,
  title: 'two servers elect a leader even if one has the newer term and the other the longer log.',
  note: '23-raft-challenges#pre-vote',
  cites: 'Ongaro, dissertation §9.6',
  shape: 'story',
  seeds: 4,
  extraRules: RULES_OF_PRE_VOTES,
  witnesses: { apart: 'one of two servers had the newer term, and the other the longer log' },
  async run(story) {
    const { dice, nemesis } = story;
    story.startServers(3, { preVote: true });
    const leader = await story.waitForLeader();
    if (leader === undefined) return;
    const [newer = '', longer = ''] = dice.shuffled(story.otherServers(leader));
    await story.sleep(20);
    const term = story.leaderTerm();
    story.note(`${newer} wins the pre-vote of ${longer}, but its vote requests are lost.`);
    nemesis.drop({ from: leader, to: newer });
    nemesis.drop({ from: longer, kind: 'rpc', method: 'PreVote' });
    nemesis.drop({ from: newer, kind: 'rpc', method: 'RequestVote' });
    const silence = nemesis.drop({ from: leader, to: longer });
    // Slow the leader's clock, since it may step down if it gets no replies for a while.
    const slow = nemesis.beginFault({ kind: 'skew', node: leader, rate: 0.1 });
    const hasCampaigned = await story.until(() => story.highestTerm() > term, 2500);
    silence.lift();
    const command = story.nextCommand();
    await story.propose(leader, command);
    const isLonger = await story.until(() => hasCommandOnDisk(story, longer, command), 2500);
    story.witness('apart', hasCampaigned && isLonger);
    slow.end();
    // Crash the leader through `world`, so that `endAllFaults` doesn't restart it.
    story.world.beginFault({ kind: 'crash', node: leader });
    nemesis.endAllFaults();
    await story.waitForLeader({ among: [newer, longer] });
  },
});
