import { defineScenario, nthOperation } from '#kit/lab5';
import { seedNumber } from '#kit/wide';

export default defineScenario({
  steps: ['B1'],
  points: 4,
  title: 'a group serves its own shards and rejects requests for the others.',
  note: '19-sharding#who-answers',
  shape: 'story',
  witnesses: { refused: 'a group rejected a write, and later received that shard' },
  async run(story) {
    story.startCluster({ groups: 2 });
    story.startClients(['c1', 'c2']);
    await Promise.all([story.install(0, 'g1'), story.install(4, 'g2')]);
    // Each seed starts with the next kind of operation. Seed 1 starts with an append.
    const first = seedNumber(story) - 1;
    let next = first;
    for (const client of ['c1', 'c2'])
      for (const key of ['a', 'e']) {
        const kind = next++;
        for (const group of story.dice.shuffled(['g1', 'g2']))
          await story.ask(client, group, nthOperation(story, kind, key));
      }
    const refusal = await story.ask('c1', 'g1', nthOperation(story, first % 3, 'g'));
    await story.install(6, 'g1');
    story.witness('refused', refusal !== undefined);
    await story.ask('c2', 'g1', { op: 'append', key: 'g', value: story.nextValue() });
    // The final check reads this shard, which stays empty, sometimes after a restart.
    await story.install(2, 'g1');
  },
});
