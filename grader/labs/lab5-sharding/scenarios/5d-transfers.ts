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
    let mayCrash = true;
    const isEnough = (): boolean => written >= 12;
    story.on('send', ({ node, message }) => {
      story.witness('met', isLockedReply(message));
      if (!isPreparedReply(message) || !story.isUp(node) || !mayCrash) return;
      if (story.dice.chance(0.05)) story.nemesis.crash(node, { for: 10 });
    });
    // A slow program gets the time for as many transactions as a quick one.
    for (let i = 0; i < 20 && !isEnough(); i++) {
      // After a crash, a slow start may take all the time of a round.
      mayCrash = i % 2 === 0;
      const until = story.now() + 600;
      // The keys a and i are in one shard.
      await runTransactions(story, { keys: ['a', 'b', 'i'], gap: 10, until });
    }
    mayCrash = false;
    await story.settle('c1');
  },
});
