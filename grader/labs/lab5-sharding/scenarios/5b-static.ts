import { defineScenario, nthOperation } from '#kit/lab5';

const CASES = {
  append: { seeds: [1], every: 4, name: 'the first request is an append' },
  put: { seeds: [2], every: 4, name: 'the first request is a put' },
  cas: { seeds: [3], every: 4, name: 'the first request is a cas' },
  get: { seeds: [4], every: 4, name: 'the first request is a get' },
  earlyAppend: { seeds: [1], every: 3, name: 'an append arrives before its shard' },
  earlyPut: { seeds: [2], every: 3, name: 'a put arrives before its shard' },
  earlyCas: { seeds: [3], every: 3, name: 'a cas arrives before its shard' },
};

export default defineScenario({
  steps: ['B1'],
  points: 4,
  title: 'a group serves its own shards and rejects requests for the others.',
  note: '19-sharding#shard-ownership',
  shape: 'story',
  cases: CASES,
  witnesses: { refused: 'a group rejected a write, and later received that shard' },
  async run(story) {
    story.startCluster({ groups: 2 });
    story.startClients(['c1', 'c2']);
    await Promise.all([story.install(0, 'g1'), story.install(4, 'g2')]);
    // Both lists are in the order of `nthOperation`.
    const firstKinds = [CASES.append, CASES.put, CASES.cas, CASES.get];
    const earlyKinds = [CASES.earlyAppend, CASES.earlyPut, CASES.earlyCas];
    let next = firstKinds.findIndex((one) => story.isCase(one));
    for (const client of ['c1', 'c2'])
      for (const key of ['a', 'e']) {
        const kind = next++;
        for (const group of story.dice.shuffled(['g1', 'g2']))
          await story.ask(client, group, nthOperation(story, kind, key));
      }
    const early = earlyKinds.findIndex((one) => story.isCase(one));
    const refusal = await story.ask('c1', 'g1', nthOperation(story, early, 'g'));
    await story.install(6, 'g1');
    story.witness('refused', refusal !== undefined);
    await story.ask('c2', 'g1', { op: 'append', key: 'g', value: story.nextValue() });
    // The final check reads this shard, which stays empty, sometimes after a restart.
    await story.install(2, 'g1');
  },
});
