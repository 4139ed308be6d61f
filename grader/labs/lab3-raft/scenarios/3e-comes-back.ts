import {
  agreeAfterCalm,
  defineScenario,
  reachAgreement,
  SLOW_NETWORK,
  type RaftStory,
} from '#kit/lab3';
import { beginSlowCalm } from '#kit/wide';

/** Forces an election on a slow network. Only one follower is up to date, so only it can win. */
async function electSlowly(story: RaftStory): Promise<void> {
  const leader = await story.waitForLeader();
  if (leader === undefined) return;
  const above = story.leaderTerm();
  story.nemesis.isolate(story.dice.pick(story.otherServers(leader)));
  if (!(await reachAgreement(story, 2))) return;
  story.note(`${leader} crashes. From now on, a round trip takes almost 100 ms.`);
  story.world.beginFault({ kind: 'crash', node: leader });
  beginSlowCalm(story, SLOW_NETWORK);
  await story.waitForLeader({ above });
}

const CASES = {
  slow: { seeds: [2], every: 2, name: 'a leader is elected on a slow network' },
};

export default defineScenario({
  steps: ['E1'],
  points: 1,
  title: 'a returning server does not depose the leader, but a crashed leader is replaced.',
  note: '23-raft-challenges#pre-vote',
  cites: 'Ongaro, dissertation §9.6',
  shape: 'story',
  extraRules: ['pre-vote-first', 'refuses-while-led', 'pre-vote-changes-nothing'],
  cases: CASES,
  witnesses: {
    away: 'a leader stayed leader after a follower had been partitioned for over a second',
    next: 'a new leader was elected after the first one crashed',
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
      `${other} is cut off again, but misses no entries. Its pre-vote precedes the next heartbeat.`,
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
    if (story.isCase(CASES.slow)) await electSlowly(story);
  },
});
