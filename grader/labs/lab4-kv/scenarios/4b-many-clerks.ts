import { defineScenario } from '#kit/lab4';

/** The contract's time limits cover up to 50 concurrent calls. */
const CLERKS = 50;
/** Among 4,000 random six-digit IDs, two are equal in all but 1 of 3,000 runs. */
const LIVES = 80;

export default defineScenario({
  steps: ['B2'],
  points: 0,
  title: 'thousands of clerks on one machine all choose different client IDs.',
  note: '18-replicated-kv#client-ids-and-sequence-numbers',
  shape: 'story',
  seeds: 2,
  witnesses: { sent: 'the clerks sent a thousand requests' },
  async run(story) {
    story.startServers(3);
    // A request shows its clerk's ID even if it is lost, so the servers needn't execute any.
    const lost = story.nemesis.drop({ from: 'c1' });
    story.startClients(['c1'], CLERKS);
    for (let life = 0; life < LIVES; life++) {
      for (let clerk = 0; clerk < CLERKS; clerk++)
        void story.cas('c1', 'other', undefined, { clerk });
      await story.sleep(20);
      story.crash('c1');
      story.restart('c1');
    }
    story.witness('sent', lost.count >= 1000);
    lost.lift();
  },
});
