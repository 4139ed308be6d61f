import { matchRequests, waitForApply } from '#kit/lab3';
import { defineScenario, type KvStory } from '#kit/lab4';
import { OVER_256, repeatInBatches } from '#kit/wide';

const CASES = {
  manyReads: { seeds: [2], every: 10, name: 'a follower receives 260 reads at once' },
  followerDown: { seeds: [3], every: 10, name: 'a different follower is down' },
  minority: { seeds: [4], every: 10, name: 'a follower can reach only a deposed leader' },
};

export default defineScenario({
  steps: ['D2'],
  points: 2,
  title: 'a follower replies to every read, and applies the latest write before it answers.',
  note: '18-replicated-kv#follower-reads',
  cites: 'Ongaro, dissertation, §6.4',
  shape: 'story',
  cases: CASES,
  witnesses: { behind: 'a follower received a read before it had applied a confirmed write' },
  async run(story) {
    const { dice, nemesis } = story;
    story.allowSlowReplies();
    const servers = story.startReadIndexServers(5);
    story.startClients(['c1', 'c2']);
    if (!(await story.makeLeader('n1'))) return;
    await story.askPut('c1', 'n1');
    await waitForApply(story, story.lastApplied('n1'));
    // n5 asks n1 for a read index now, but gets the reply only after the next write.
    const replies = nemesis.hold({ from: 'n1', to: 'n5', kind: 'rpc-reply' });
    const earlier = story.askGet('c2', 'n5');
    await story.until(() => replies.count > 0, 200);
    await story.waitForRequests(0);
    // Two followers receive the next entries late.
    const late = nemesis.hold(matchRequests('AppendEntries', { from: 'n1', to: ['n4', 'n5'] }));
    await story.askPut('c1', 'n1');
    story.witness('behind', story.lastApplied('n5') < story.lastApplied('n1'));
    const reads = servers.map((server) => story.askGet('c2', server));
    await story.waitForRequests(dice.between(10, 80));
    replies.lift();
    replies.release();
    await story.sleep(20);
    late.lift();
    late.release();
    await Promise.all([earlier, ...reads]);
    await story.healCluster();
    await story.sleep(300);
    for (const server of servers) await story.askGet('c1', server);
    if (story.isCase(CASES.manyReads))
      await repeatInBatches(OVER_256, OVER_256, () => story.askGet('c1', 'n2', 3000));
    if (story.isCase(CASES.followerDown)) await readWithFollowerDown(story);
    if (story.isCase(CASES.minority)) return readInMinority(story);
    // With the leader down, no read index is available. The server must still reply.
    story.crash(story.leader() ?? 'n1');
    await story.askGet('c1', story.serversUp()[0] ?? 'n2', 4000);
  },
});

/** A follower needs only the leader's reply, so a crashed server must not make its read fail. */
async function readWithFollowerDown(story: KvStory): Promise<void> {
  const [down = 'n2', reader = 'n3'] = story.followers();
  story.crash(down);
  // A server may reply `unknown` until the leader has led for 500 ms since the last fault.
  await story.sleep(700);
  await story.askGet('c1', reader);
  story.restart(down);
}

/** Reads from a follower that can reach only a deposed leader, which must not give it an index. */
async function readInMinority(story: KvStory): Promise<void> {
  const old = story.leader() ?? 'n1';
  const [reader = 'n2', ...majority] = story.otherServers(old);
  story.nemesis.partition([old, reader], majority);
  const next = await story.waitForLeader({ among: majority, above: story.leaderTerm() });
  if (next === undefined) return;
  await story.askPut('c1', next);
  await story.askGet('c2', reader);
}
