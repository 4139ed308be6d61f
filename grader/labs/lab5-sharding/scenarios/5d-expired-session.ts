import { crowdShard, defineScenario, transactAs, transfer, varyKind } from '#kit/lab5';

export default defineScenario({
  steps: ['D2'],
  points: 1,
  title: 'a clerk releases its locks even if the directory has expired its session.',
  note: '20-transactions#replicating-the-decision',
  shape: 'story',
  seeds: 2,
  extraRules: ['tx/unlocks-its-keys'],
  witnesses: { idle: 'a clerk made a transaction after many other clerks had read the map' },
  async run(story) {
    story.startCluster({ groups: 2, transactions: true });
    story.startClients(['c1']);
    await story.join(['g1', 'g2']);
    await transfer(story, 'c1', ['a', 'b']);
    // Each of these clerks opens a session with the directory to read the map.
    await crowdShard(story, 'h');
    await story.sleep(10);
    await transactAs(story, 'c1', varyKind(story, 1), ['c', 'd'], []);
    story.witness('idle');
    await story.sleep(6100);
  },
});
