import { defineScenario, isLockedReply, readKeys, replaceKeys } from '#kit/lab5';

export default defineScenario({
  steps: ['D1'],
  points: 1,
  title: "two transactions never wait for each other's locks for ever.",
  note: '20-transactions#locks',
  shape: 'story',
  witnesses: { met: 'one of them met the lock of the other' },
  async run(story) {
    story.startCluster({ groups: 2, transactions: true });
    story.startClients(['c1', 'c2']);
    await story.join(['g1', 'g2']);
    await story.move(0, 'g1');
    await story.move(1, 'g2');
    story.on('send', ({ message }) => story.witness('met', isLockedReply(message)));
    /** A client replaces what both keys hold; or only the first of them, and reads the other. */
    const change = async (client: string, keys: readonly string[], both: boolean) => {
      const read = await readKeys(story, client, keys);
      if (read.status !== 'ok') return;
      if (both) return replaceKeys(story, client, keys, read.answers);
      const [key = '', other = ''] = keys;
      const [expected = null] = read.answers;
      const write = { op: 'cas', key, expected, value: story.nextValue() } as const;
      return story.transact(client, [write, { op: 'get', key: other }]);
    };
    for (let i = 0; i < 18; i++) {
      const changes = [change('c1', ['a', 'b'], i < 6), change('c2', ['b', 'a'], i < 6)];
      await Promise.all(changes);
    }
    // Now nobody else meets the locks of a transaction, and removes them.
    await change('c1', ['a', 'b'], true);
    await story.sleep(6100);
    await story.settle('c1');
  },
});
