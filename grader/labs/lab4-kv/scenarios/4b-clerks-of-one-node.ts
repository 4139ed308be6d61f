import { defineScenario, matchClientReplies, varyClusterSize, type KvStory } from '#kit/lab4';

/** The contract's time limits cover up to 50 concurrent calls. */
const CLERKS = 40;
const LIVES = 25;

const CASES = {
  manyClerks: { seeds: [9], every: 10, name: 'a thousand clerks start on one machine' },
};

export default defineScenario({
  steps: ['B2'],
  points: 4,
  title: 'no client ID or sequence number is reused, even after a restart or a timeout.',
  note: '18-replicated-kv#a-name-and-a-number',
  shape: 'story',
  seeds: 9,
  cases: CASES,
  witnesses: { restarted: 'a clerk wrote after its node had restarted' },
  async run(story) {
    if (story.isCase(CASES.manyClerks)) return startManyClerks(story);
    story.startServers(varyClusterSize(story));
    story.startClients(['c1'], 2);
    story.startClients(['c2']);
    await story.waitForLeader();
    const writeTwice = async (): Promise<void> => {
      const both = [0, 1].map(async (clerk) => {
        for (let i = 0; i < 3; i++) await story.append('c1', { clerk });
      });
      await Promise.all(both);
    };
    await writeTwice();
    story.crash('c1');
    await story.sleep(20);
    story.restart('c1');
    await story.sleep(20);
    await writeTwice();
    story.witness('restarted');
    // A call that returns `unknown` may still have been executed, so the clerk must use a new
    // sequence number for its next call.
    const lostReplies = story.nemesis.drop(matchClientReplies({ to: 'c2' }));
    await story.put('c2', { within: 400 });
    lostReplies.lift();
    await story.put('c2');
    if (story.serverIds.length > 2) await retryAfterUnknown(story);
  },
});

/**
 * Starts enough clerks that IDs from a small range collide. A request shows its clerk's ID even if
 * it is lost, so the servers needn't execute any of them.
 */
async function startManyClerks(story: KvStory): Promise<void> {
  story.startServers(3);
  const lost = story.nemesis.drop({ from: 'c1' });
  story.startClients(['c1'], CLERKS);
  for (let life = 0; life < LIVES; life++) {
    for (let clerk = 0; clerk < CLERKS; clerk++)
      void story.cas('c1', 'other', undefined, { clerk });
    await story.sleep(20);
    story.crash('c1');
    story.restart('c1');
  }
  lost.lift();
}

/** Has a deposed leader reply `unknown` to c2, whose retry must keep its sequence number. */
async function retryAfterUnknown(story: KvStory): Promise<void> {
  const old = await story.waitForLeader();
  if (old === undefined) return;
  const others = story.otherServers(old);
  const cut = story.nemesis.beginFault({ kind: 'halves', groups: [[old], others] });
  await story.waitForLeader({ among: others, above: story.leaderTerm() });
  // Use a cas that fails, because before step B3 a retried write may be executed twice.
  const call = story.cas('c2', 'other');
  await story.sleep(20);
  cut.end();
  await call;
}
