import {
  defineScenario,
  onPrepared,
  readKeys,
  runTransactions,
  crashMinorities,
  setRoundTrip,
  witnessConflict,
} from '#kit/lab5';

const KEYS = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
const RIVALS = ['c1', 'c2', 'c3', 'c4'];

const CASES = {
  threeDead: {
    seeds: [2],
    every: 4,
    shuffle: 'load',
    name: 'three dead clerks hold locks in every shard',
  },
  oneDead: { seeds: [3], every: 4, shuffle: 'load', name: 'a clerk dies while it locks its keys' },
  burst: {
    seeds: [4],
    every: 4,
    shuffle: 'load',
    name: 'clerks compete for three keys for a second',
  },
};

export default defineScenario({
  steps: ['D3'],
  points: 0,
  title: 'transactions on many shards finish in time, despite rival or dead clerks.',
  note: '20-transactions#abandoned-locks',
  shape: 'story',
  seeds: 4,
  cases: CASES,
  witnesses: { met: 'a transaction had to wait for a lock that a different one held' },
  async run(story) {
    const { dice } = story;
    story.startCluster({ groups: 2, servers: 3, transactions: true });
    story.startClients(RIVALS);
    await story.join(['g1', 'g2']);
    witnessConflict(story, 'met');
    setRoundTrip(story, story.vary('round trip', [20, 20, 20, 20, 6]));
    if (dice.chance(0.5)) crashMinorities(story);
    if (story.isCase(CASES.burst)) {
      const keys = dice.shuffled(KEYS).slice(0, 3);
      return runTransactions(story, { keys, gap: 10, until: story.now() + 1000 });
    }
    if (story.isCase(CASES.threeDead)) {
      // Each dead clerk holds its own key in every shard, so c1 meets their locks alternately.
      const dead = RIVALS.slice(1);
      const keysOf = (client: string): string[] => KEYS.map((key) => key + client);
      for (const client of dead) {
        let left = KEYS.length;
        onPrepared(story, client, () => --left === 0 && story.crash(client));
        void readKeys(story, client, keysOf(client));
        if (!(await story.waitForProgress(() => !story.isUp(client)))) return;
      }
      return void (await readKeys(story, 'c1', dead.flatMap(keysOf)));
    }
    if (story.isCase(CASES.oneDead)) {
      let left = dice.integer(1, KEYS.length);
      onPrepared(story, 'c4', () => --left === 0 && story.crash('c4'));
      void readKeys(story, 'c4', KEYS);
      if (!(await story.waitForProgress(() => !story.isUp('c4')))) return;
      await story.get('c1');
    }
    const alive = RIVALS.filter((client) => story.isUp(client));
    await Promise.all(alive.map((client) => readKeys(story, client, KEYS)));
  },
});
