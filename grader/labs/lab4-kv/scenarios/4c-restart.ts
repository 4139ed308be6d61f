import {
  createLongestValue,
  createSplitPuts,
  defineScenario,
  drawStoreKeys,
  ensureSnapshot,
  OperationDice,
  varyClusterSize,
  watchCopies,
  type KvStory,
} from '#kit/lab4';
import { OVER_256, repeatInBatches } from '#kit/wide';

/** Writes the case's data, if it has any. */
async function writeUnusualData(story: KvStory, leader: string): Promise<void> {
  if (story.isCase(CASES.muchData)) {
    for (const append of createLongestValue(story, 'long')) await story.call('c1', append);
    await repeatInBatches(OVER_256, 4, (i) => {
      const value = story.nextValue().padStart(256, '.');
      return story.ask('c2', leader, { op: 'put', key: `m${i}`, value });
    });
  }
  if (story.isCase(CASES.similarKeys))
    for (const put of createSplitPuts()) await story.call('c1', put);
}

const CASES = {
  muchData: { seeds: [2], every: 10, name: 'the data does not fit in one datagram' },
  similarKeys: { seeds: [3], every: 10, name: 'different puts look equal when joined' },
};

export default defineScenario({
  steps: ['C1'],
  points: 4,
  title: 'after all servers crash, the store still has every acknowledged write.',
  note: '18-replicated-kv#log-compaction',
  shape: 'story',
  cases: CASES,
  witnesses: { restored: 'a server restarted from a snapshot' },
  async run(story) {
    story.allowSlowReplies();
    const servers = story.startServers(varyClusterSize(story));
    story.startClients(['c1', 'c2', 'c3', 'c4']);
    story.on('probe', ({ name }) => {
      if (name === 'restore') story.witness('restored');
    });
    const leader = await story.waitForLeader();
    if (leader === undefined) return;
    watchCopies(story);
    const keys = drawStoreKeys(story.dice, 10);
    const operations = new OperationDice(story, keys);
    for (const key of keys) await story.put('c1', { key });
    for (const key of keys) await story.put('c1', { key }, operations.drawAwkwardValue());
    await writeUnusualData(story, leader);
    for (let i = 0; i < 30; i++) await story.put('c1');
    // These entries are applied together, so a snapshot often falls between two of them. They have
    // no session, so duplicate detection can't hide an entry that is applied twice.
    for (let i = 0; i < 16; i++)
      await Promise.all(Array.from({ length: 4 }, () => story.askAppend('c2', leader)));
    await story.append('c3');
    await ensureSnapshot(story, servers, 'c1');
    story.crash(...servers);
    await story.sleep(50);
    story.restart(...servers);
    // c4 registers now, and must not get an ID that was assigned before the crash.
    await story.append('c4');
    await story.append('c3');
  },
});
