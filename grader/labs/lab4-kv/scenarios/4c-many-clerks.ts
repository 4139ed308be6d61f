import { defineScenario, useSessionsAlone, varyClusterSize, type KvStory } from '#kit/lab4';
import { OVER_256, isNthSeed, repeatInBatches } from '#kit/wide';

const CLERKS = 46;

async function registerHundreds(story: KvStory): Promise<void> {
  story.startClients(['c2'], OVER_256);
  await repeatInBatches(OVER_256, 4, (clerk) => story.put('c2', { clerk, key: `k${clerk % 4}` }));
}

export default defineScenario({
  steps: ['C3'],
  points: 2,
  title: 'when 46 clerks have made calls, a server keeps at most 40 sessions.',
  note: '18-replicated-kv#forget',
  cites: 'Ongaro, dissertation, §6.3',
  shape: 'story',
  extraRules: ['forgets-old-sessions'],
  witnesses: { all: 'every clerk made two calls' },
  async run(story) {
    await useSessionsAlone(story, { opens: CLERKS });
    story.startServers(varyClusterSize(story));
    story.startClients(['c1'], CLERKS);
    await story.waitForLeader();
    for (let clerk = 0; clerk < CLERKS; clerk++) await story.put('c1', { clerk });
    // Go in reverse, so that the surviving sessions are used before new registrations evict them.
    for (let clerk = CLERKS - 1; clerk >= 0; clerk--) await story.put('c1', { clerk });
    story.witness('all');
    if (isNthSeed(story, 2)) await registerHundreds(story);
  },
});
