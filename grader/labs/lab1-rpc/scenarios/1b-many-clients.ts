import { defineScenario } from '#kit/lab1';

const CLIENTS = 50;
/** Among 4,000 random six-digit IDs, two are equal in all but 1 of 3,000 runs. */
const LIVES = 80;

export default defineScenario({
  steps: ['B1'],
  points: 0,
  title: 'thousands of clients on one node all choose different call IDs.',
  note: '05-exactly-once#name-the-call',
  shape: 'story',
  seeds: 2,
  witnesses: { sent: 'the clients sent a thousand requests' },
  async run(story) {
    const { nemesis } = story;
    story.addBank();
    // A request shows its ID even if it is lost, so the bank needn't execute any.
    const lost = nemesis.drop({ from: 'c1' });
    story.addClients(['c1'], CLIENTS);
    for (let life = 0; life < LIVES; life++) {
      for (let client = 0; client < CLIENTS; client++) void story.deposit('c1', 1, { client });
      await story.sleep(20);
      nemesis.crash('c1', { for: 1 });
      await story.sleep(2);
    }
    story.witness('sent', lost.count >= 1000);
    lost.lift();
  },
});
