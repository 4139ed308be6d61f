import { crowdShard, defineScenario, withTemporaryClient, type ShardStory } from '#kit/lab5';

/**
 * Uses a session again after 19 newer ones were opened. The clerks register one at a time, so that
 * the rules can count the sessions exactly.
 */
async function useOldestSession(story: ShardStory): Promise<void> {
  story.startClients(['c3']);
  await story.append('c3');
  for (const clerks of [10, 9])
    await withTemporaryClient(story, async (client) => {
      for (let clerk = 0; clerk < clerks; clerk++) await story.append(client, { clerk });
    });
  await story.append('c3');
}

/** The final check compares the replicas, which differ if they disagree about the client's ID. */
async function registerWithThree(story: ShardStory): Promise<void> {
  story.startCluster({ groups: 1, servers: 3 });
  story.startClients(['c1']);
  await story.join(['g1']);
  await story.append('c1');
}

const CASES = {
  eviction: { seeds: [2], every: 10, name: 'new clerks evict the oldest sessions' },
  oldestSession: { seeds: [4], every: 10, name: 'a session is used after 19 newer ones' },
  threeServers: { seeds: [6], every: 10, name: 'a clerk registers with a group of three' },
};

export default defineScenario({
  steps: ['B4'],
  points: 3,
  title:
    'replicas agree on client IDs that stay unique as shards move, and only old sessions expire.',
  note: '19-sharding#session-migration',
  shape: 'story',
  cases: CASES,
  witnesses: { same: 'clerks registered with the same shard before and after it moved' },
  async run(story) {
    if (story.isCase(CASES.threeServers)) return registerWithThree(story);
    const { dice } = story;
    story.startCluster({ groups: 2 });
    story.startClients(['c1', 'c2'], 8);
    await story.join(['g1', 'g2']);
    await story.move(0, 'g1');
    /** Each clerk registers, and then makes a few calls. */
    const useClerks = async (client: string): Promise<void> => {
      for (let clerk = 0; clerk < 8; clerk++)
        for (let i = dice.integer(1, 2); i > 0; i--) await story.append(client, { clerk });
    };
    await useClerks('c1');
    await story.move(0, 'g2');
    await useClerks('c2');
    story.witness('same', story.map.newest.shards[0] === 'g2' && story.map.hasArrived());
    await useClerks('c1');
    // Make the shard evict its oldest sessions. Their clerks will have to register again during the
    // final check.
    if (story.isCase(CASES.eviction)) await crowdShard(story, 'a');
    if (story.isCase(CASES.oldestSession)) await useOldestSession(story);
  },
});
