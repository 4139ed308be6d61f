import {
  defineScenario,
  matchClientReplies,
  matchClientRequests,
  varyClusterSize,
} from '#kit/lab4';

export default defineScenario({
  steps: ['B3'],
  points: 4,
  title: 'a client learns that it acquired a lock, even if a reply was lost.',
  note: '18-replicated-kv#replying-to-a-duplicate',
  shape: 'story',
  witnesses: { lost: 'the reply to the client that took the lock was lost' },
  async run(story) {
    story.startServers(varyClusterSize(story));
    story.startClients(['c1', 'c2']);
    await story.waitForLeader();
    await story.get('c1', { key: 'lock' });
    const loss = story.nemesis.drop(
      matchClientReplies({ to: 'c1', where: ({ status }) => status === 'ok' }),
    );
    const taken = story.cas('c1', null, 'c1.', { key: 'lock' });
    await story.waitForProgress(() => loss.count > 0);
    story.witness('lost', loss.count > 0);
    const copy = story.nemesis.holdCopy(matchClientRequests({ from: 'c2' }));
    await story.cas('c2', null, 'c2.', { key: 'lock' });
    copy.lift();
    loss.lift();
    const outcome = await taken;
    // c1 releases the lock only if the reply says that its cas succeeded.
    if (outcome.status === 'ok' && outcome.answer === null)
      await story.cas('c1', 'c1.', null, { key: 'lock' });
    // c2 was told that it didn't get the lock, so a late duplicate must not acquire it.
    copy.release();
    await story.sleep(50);
    await story.cas('c2', null, 'c2.again.', { key: 'lock' });
  },
});
