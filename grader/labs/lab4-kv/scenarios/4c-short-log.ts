import { matchReplies, snapshotIndexOnDisk } from '#kit/lab3';
import {
  defineScenario,
  matchClientReplies,
  matchClientRequests,
  watchCopies,
  writeUntilSnapshot,
  type KvStory,
} from '#kit/lab4';

const MAX_LOG = 60;
/** Longer than the 100 ms in which `log-stays-short` expects an overdue snapshot. */
const STALL = 120;

/**
 * Makes enough calls to fill a log, and stalls the first call beyond the limit. Otherwise, later
 * calls could trigger an overdue snapshot within the 100 ms that `log-stays-short` allows.
 */
async function fillLog(story: KvStory, call: () => Promise<unknown>): Promise<void> {
  let hasStalled = false;
  for (let i = 0; i < 90; i++) {
    const leader = story.leader();
    const length = leader ? story.lastApplied(leader) - snapshotIndexOnDisk(story, leader) : 0;
    const outcome = call();
    if (leader && length > MAX_LOG && !hasStalled) {
      hasStalled = true;
      const replies = story.nemesis.hold(matchReplies('AppendEntries', { to: leader }));
      await story.sleep(STALL);
      replies.lift();
      replies.release();
    }
    await outcome;
  }
}

/**
 * Fills the log with requests that aren't executed: first retries, and then stale copies of them.
 * Every call is a cas that fails, because before step C2 a duplicate may be executed again.
 */
async function fillWithDuplicates(story: KvStory): Promise<void> {
  const { nemesis } = story;
  const clerks = Array.from({ length: 10 }, (_, clerk) => clerk);
  const callAll = (): Promise<unknown> =>
    Promise.all(
      clerks.map((clerk) => story.cas('c1', 'other', undefined, { clerk, within: 40_000 })),
    );
  story.startServers(3);
  story.startClients(['c1'], clerks.length);
  const leader = await story.waitForLeader();
  if (leader === undefined) return;
  story.note("c1's replies are lost, so its clerks keep retrying.");
  const lost = nemesis.drop(matchClientReplies({ to: 'c1' }));
  const copies = nemesis.holdCopy(matchClientRequests({ from: 'c1', to: leader, times: 80 }));
  const calls = callAll();
  await story.until(() => copies.count === 80, 25_000);
  copies.lift();
  lost.lift();
  await calls;
  await story.sleep(STALL);
  await callAll();
  story.note('The clerks have moved on, and now copies of those retries arrive.');
  for (let released = 0; released < copies.count; released += 4) {
    let count = 0;
    copies.release({ where: () => count++ < 4 });
    await story.sleep(20);
  }
  await story.waitForReplies();
  await story.sleep(STALL);
}

const CASES = {
  gets: { seeds: [2], every: 4, shuffle: 'no change', name: 'gets fill the log' },
  failedCas: {
    seeds: [3],
    every: 4,
    shuffle: 'no change',
    name: 'failed cas operations fill the log',
  },
  restart: {
    seeds: [4],
    every: 4,
    shuffle: 'restart',
    name: 'a server restarts, and writes continue',
  },
  leaderAway: { seeds: [5], every: 10, name: 'the partitioned server is the leader' },
  duplicates: { seeds: [10], name: 'duplicate requests fill the log' },
};

export default defineScenario({
  steps: ['C1'],
  points: 3,
  title: 'every server keeps its log short, and catches up after being partitioned.',
  note: '18-replicated-kv#log-compaction',
  cites: 'Raft, §7',
  shape: 'story',
  extraRules: ['log-stays-short'],
  seeds: 10,
  cases: CASES,
  witnesses: { installed: 'a server received a snapshot from the leader' },
  async run(story) {
    if (story.isCase(CASES.duplicates)) return fillWithDuplicates(story);
    const { nemesis } = story;
    story.startServers(3);
    story.startClients(['c1', 'c2']);
    watchCopies(story);
    const leader = await story.waitForLeader();
    if (leader === undefined) return;
    const isLeaderAway = story.isCase(CASES.leaderAway);
    const [away = ''] = isLeaderAway ? [leader] : story.otherServers(leader);
    for (let i = 0; i < 7; i++) await story.put('c1', { key: `k${i}` });
    const cut = isLeaderAway
      ? nemesis.partition([away], story.otherServers(away))
      : nemesis.isolate(away);
    // A snapshot will skip this request's index, and the request still needs a reply.
    const waiting = isLeaderAway && story.askGet('c1', away, 8000);
    const write = async (client: string, keys = 'k'): Promise<void> => {
      for (let i = 0; i < 40; i++) {
        const options = { key: `${keys}${i % 7}` };
        // Delete some keys while the server is isolated. Installing the snapshot must remove them.
        await (i > 35 ? story.put(client, options, null) : story.put(client, options));
      }
    };
    await Promise.all([write('c1'), write('c2')]);
    await writeUntilSnapshot(story, [story.leader() ?? leader], () =>
      story.put('c1', { key: 'other0' }),
    );
    story.on('probe', ({ node, name }) => {
      if (node === away && name === 'restore') story.witness('installed');
    });
    cut.end();
    if (waiting) await waiting;
    await write('c1', 'other');
    // Operations that change nothing are log entries too.
    if (story.isCase(CASES.gets)) await fillLog(story, () => story.get('c1', { key: 'k0' }));
    if (story.isCase(CASES.failedCas))
      await fillLog(story, () => story.cas('c1', 'other', 'never', { key: 'k0' }));
    // Compaction must also continue after a restart.
    if (!story.isCase(CASES.restart)) return;
    story.crash(away);
    story.restart(away);
    await writeUntilSnapshot(story, story.serverIds, () => story.put('c1', { key: 'other0' }));
  },
});
