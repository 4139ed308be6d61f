import {
  defineScenario,
  isLockedReply,
  isPreparedReply,
  onWritten,
  runTransactions,
} from '#kit/lab5';

export default defineScenario({
  steps: ['D1'],
  points: 3,
  title: 'transactions seem to run one after another, even if a group restarts.',
  note: '20-transactions#all-or-nothing',
  shape: 'story',
  witnesses: {
    wrote: 'two transactions of several keys have written',
    met: 'a transaction had to wait for the lock of another',
  },
  async run(story) {
    story.startCluster({ groups: 2, transactions: true });
    story.startClients(['c1', 'c2', 'c3', 'c4']);
    await story.join(['g1', 'g2']);
    let written = 0;
    onWritten(story, () => story.witness('wrote', ++written >= 2));
    const until = story.now() + 600;
    story.on('send', ({ node, message }) => {
      story.witness('met', isLockedReply(message));
      if (!isPreparedReply(message) || !story.isUp(node) || story.now() >= until) return;
      if (story.dice.chance(0.05)) story.nemesis.crash(node, { for: 10 });
    });
    // The keys a and i are in one shard.
    await runTransactions(story, { keys: ['a', 'b', 'i'], gap: 10, until });
    await story.settle('c1');
  },
});
