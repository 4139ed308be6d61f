import {
  defineScenario,
  matchClientReplies,
  pickOperation,
  varyClusterSize,
  writeUntilSnapshot,
} from '#kit/lab4';
import { repeatInBatches } from '#kit/wide';

/** Together with c1 to c4, these clerks have as many sessions as a server must keep. */
const CLERKS = 16;

const CASES = {
  nullResult: { seeds: [6], every: 10, name: 'the saved result is null' },
  manySessions: { seeds: [7], every: 10, name: 'other clerks open sessions before the retry' },
};

export default defineScenario({
  steps: ['C2'],
  points: 4,
  title: 'after a restart from a snapshot, a server still knows its earlier replies.',
  note: '18-replicated-kv#the-state-is-more-than-the-data',
  shape: 'story',
  cases: CASES,
  witnesses: { answered: 'a request was retried after all servers had restarted from snapshots' },
  async run(story) {
    const { nemesis } = story;
    const servers = story.startServers(varyClusterSize(story));
    story.startClients(['c1', 'c2', 'c3', 'c4']);
    await story.waitForLeader();
    // The next call's saved result will be the empty string or null, which must not be confused.
    const current = story.isCase(CASES.nullResult) ? null : '';
    await story.put('c1', {}, current);
    const lostReplies = nemesis.drop(
      matchClientReplies({ to: 'c1', where: ({ status }) => status === 'ok' }),
    );
    const repeated = story.call('c1', pickOperation(story, current));
    await story.waitForProgress(() => lostReplies.count > 0);
    // Isolate c1, so that none of its retries enters the log after the snapshot.
    const mute = nemesis.isolate('c1');
    if (story.isCase(CASES.manySessions)) {
      story.startClients(['c5'], CLERKS);
      await repeatInBatches(CLERKS, 3, (clerk) => story.get('c5', { clerk }));
    }
    await writeUntilSnapshot(story, servers, () => Promise.all([story.put('c2'), story.put('c3')]));
    // Open a session that isn't in the snapshots saved so far.
    await story.append('c4', { key: 'y' });
    story.crash(...servers);
    await story.sleep(20);
    const restored = new Set<string>();
    story.on('probe', ({ node, name }) => {
      if (name === 'restore') restored.add(node);
    });
    story.restart(...servers);
    await story.waitForLeader();
    await story.append('c4', { key: 'y' });
    lostReplies.lift();
    mute.end();
    await repeated;
    story.witness('answered', restored.size === servers.length);
  },
});
