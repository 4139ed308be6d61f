import {
  defineScenario,
  matchClientRequests,
  useSessionsAlone,
  varyClusterSize,
  type KvStory,
} from '#kit/lab4';
import { OVER_256, repeatInBatches } from '#kit/wide';

const CLERKS = 46;
const KEPT_SESSIONS = 20;

/**
 * Orders the clerks' calls so that each registration is followed by a call in the oldest session
 * that must survive it. This tests the limit at every table size, in case eviction is batched.
 */
function interleaveOldest(clerks: readonly number[]): number[] {
  const order: number[] = [];
  for (const clerk of clerks) {
    order.push(clerk);
    const oldest = [...new Set(order.toReversed())][KEPT_SESSIONS - 1];
    if (oldest !== undefined) order.push(oldest);
  }
  return order;
}

/** The new clerks evict the second session of c1's first clerk, which must then open a third. */
async function registerHundreds(story: KvStory): Promise<void> {
  await story.put('c1');
  story.startClients(['c2'], OVER_256);
  await repeatInBatches(OVER_256, 4, (clerk) => story.put('c2', { clerk, key: `k${clerk % 4}` }));
  await story.put('c1');
  // The rule excuses a request that is sent at the same instant as `session-expired` arrives.
  await story.sleep(10);
  await story.put('c1');
}

/**
 * Drops the replies to successful registrations, so that the clerks keep opening sessions that they
 * never use. The clerks whose sessions have expired are still registering at their deadlines.
 */
async function registerInVain(story: KvStory): Promise<void> {
  const lost = story.nemesis.drop({
    kind: 'rpc-reply',
    method: 'RegisterClient',
    times: 400,
    where: (message) => (message as { reply?: { status?: string } }).reply?.status === 'ok',
  });
  await repeatInBatches(CLERKS, CLERKS, (clerk) => story.get('c1', { clerk, within: 4500 }));
  lost.lift();
}

/** Delays a registration and drops the request after it. One deadline must cover both. */
async function registerLate(story: KvStory): Promise<void> {
  story.startClients(['c3']);
  const lost = story.nemesis.drop(matchClientRequests({ from: 'c3' }));
  const mute = story.nemesis.isolate('c3');
  const call = story.put('c3', { within: 1500 });
  await story.sleep(500);
  mute.end();
  await call;
  lost.lift();
}

const CASES = {
  manyClerks: { seeds: [2], every: 10, name: '260 more clerks register' },
  onlyReads: { seeds: [3], every: 10, name: 'the clerks only read' },
  lostRegistrations: { seeds: [4], every: 10, name: 'replies to registrations are lost' },
  lateRegistration: { seeds: [5], every: 10, name: 'a registration uses much of the deadline' },
  oldestSession: { seeds: [7], every: 10, name: 'the oldest surviving session keeps calling' },
};

export default defineScenario({
  steps: ['C3'],
  points: 2,
  title: 'a server keeps at most 40 sessions and calls end in time, however many clerks call.',
  note: '18-replicated-kv#session-expiry',
  cites: 'Ongaro, dissertation, §6.3',
  shape: 'story',
  extraRules: ['forgets-old-sessions', 'snapshot-is-small', 'log-stays-short', 'ends-by-deadline'],
  cases: CASES,
  witnesses: { all: 'every clerk made two calls' },
  async run(story) {
    await useSessionsAlone(story, { opens: CLERKS });
    story.startServers(varyClusterSize(story));
    story.startClients(['c1'], CLERKS);
    await story.waitForLeader();
    const call = (clerk: number) =>
      story.isCase(CASES.onlyReads) ? story.get('c1', { clerk }) : story.put('c1', { clerk });
    const clerks = Array.from({ length: CLERKS }, (_, clerk) => clerk);
    for (const clerk of story.isCase(CASES.oldestSession) ? interleaveOldest(clerks) : clerks)
      await call(clerk);
    // Go in reverse, so that the surviving sessions are used before new registrations evict them.
    for (const clerk of clerks.toReversed()) await call(clerk);
    story.witness('all');
    if (story.isCase(CASES.manyClerks)) await registerHundreds(story);
    if (story.isCase(CASES.lostRegistrations)) await registerInVain(story);
    if (story.isCase(CASES.lateRegistration)) await registerLate(story);
  },
});
