import { defineScenario, matchClientRequests, restartRunning, type KvStory } from '#kit/lab4';
import { drawDuration } from '#kit/wide';

const CASES = {
  longOutage: { seeds: [2], every: 10, name: 'the servers are down for 340 seconds' },
  noLeader: { seeds: [3], every: 10, name: 'all servers are up, but none is the leader' },
};

export default defineScenario({
  steps: ['B1'],
  points: 3,
  title: 'a call retries until its deadline if there is no majority, then returns `unknown`.',
  note: '18-replicated-kv#retries',
  shape: 'story',
  extraRules: ['ends-by-deadline'],
  cases: CASES,
  witnesses: {
    unknown: 'a call returned unknown',
    executed: 'a write that had returned unknown took effect later',
  },
  async run(story) {
    story.startServers(3);
    story.startClients(['c1', 'c2', 'c3', 'c4']);
    await story.waitForLeader();
    const first = story.nextValue();
    await story.put('c1', {}, first);
    await callWhileUnreachable(story);
    const leader = story.leader() ?? 'n1';
    const away = story.otherServers(leader);
    story.crash(...away);
    const within = story.dice.integer(500, 1500);
    const outcomes = await Promise.all([
      // Use a put, because before step B3 a retried append may be executed twice.
      story.put('c1', { within }),
      story.get('c2', { within: 2 * within }),
    ]);
    story.witness('unknown', outcomes[0].status === 'unknown');
    story.restart(...away);
    const next = await story.get('c4');
    story.witness('executed', next.status === 'ok' && next.answer !== first);
    await story.append('c4');
    // No server saw c3's first call, so its sequence numbers have a gap.
    await story.put('c3');
    if (story.isCase(CASES.noLeader)) await callWithoutLeader(story);
    await callDuringOutage(story);
  },
});

/** Every server refuses at once, so most of these deadlines fall into a pause between retries. */
async function callWithoutLeader(story: KvStory): Promise<void> {
  const match = { from: story.serverIds, to: story.serverIds };
  const silence = story.nemesis.beginFault({ kind: 'block', match });
  await restartRunning(story);
  for (const within of [510, 570, 630, 690]) await story.get('c1', { within });
  silence.end();
}

/** A clerk must keep retrying, with a bounded backoff, however long the servers are down. */
async function callDuringOutage(story: KvStory): Promise<void> {
  // The 340 s outage forces over 1,000 attempts from a clerk that retries every 300 ms.
  const outage = story.isCase(CASES.longOutage) ? 340_000 : drawDuration(story.dice, 4000, 150_000);
  story.crash(...story.serverIds);
  const calls = [story.get('c1', { within: outage + 10_000 }), story.get('c2')];
  await story.sleep(outage);
  story.restart(...story.serverIds);
  await Promise.all(calls);
}

/**
 * Delays c3's registration and then drops its put. The call's deadline covers both requests, so the
 * clerk must not reset it after registering.
 */
async function callWhileUnreachable(story: KvStory): Promise<void> {
  const { nemesis } = story;
  const lost = nemesis.drop(matchClientRequests({ from: 'c3' }));
  const mute = nemesis.isolate('c3');
  const call = story.put('c3', { within: 1200 });
  await story.sleep(500);
  mute.end();
  await call;
  lost.lift();
}
