import { defineScenario, crashMinorities, setRoundTrip } from '#kit/lab5';

/** The corners of the range that the assignment gives for its time limits. */
const CORNERS = {
  slow: { roundTrip: 100, controllers: 1, missed: 10 },
  busy: { roundTrip: 20, controllers: 3, missed: 50 },
} as const;

const CASES = {
  busy: {
    seeds: [3],
    every: 3,
    shuffle: 'network',
    name: 'three controllers change the map at once',
  },
};

export default defineScenario({
  steps: ['C2'],
  points: 0,
  title: 'calls and changes finish in time on a slow network, with one server of each group down.',
  note: '19-sharding#request-routing',
  shape: 'story',
  seeds: 3,
  cases: CASES,
  witnesses: { moved: 'the map changed while a server of each group was down' },
  async run(story) {
    const corner = story.isCase(CASES.busy) ? 'busy' : 'slow';
    const { roundTrip, controllers, missed } = CORNERS[corner];
    story.startCluster({ groups: 3, servers: 3, controllers });
    story.startClients(['c1', 'c2']);
    await story.join(['g1', 'g2']);
    await story.put('c1');
    // c2 and the other controllers miss these configurations, and those that follow.
    for (let i = 1; i < missed - controllers; i++) await story.move(7, i % 2 ? 'g1' : 'g2');
    setRoundTrip(story, roundTrip);
    crashMinorities(story);
    await Promise.all([story.put('c1'), story.put('c2', { key: 'b' })]);
    const { num } = story.map.newest;
    const changes = [{ join: story.serversOf(['g3']) }, { leave: ['g1'] }, { move: 0, to: 'g2' }];
    await Promise.all([
      ...changes.slice(0, controllers).map((change, i) => story.change(change, `k${i + 1}`)),
      story.put('c1', { key: 'h' }),
    ]);
    story.witness('moved', story.map.newest.num > num);
    for (const key of ['a', 'd', 'h']) await story.put('c1', { key });
  },
});
