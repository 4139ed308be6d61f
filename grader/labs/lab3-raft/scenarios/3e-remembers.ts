import { changeServersTo, RULES_OF_FIXED_CLUSTERS, defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['E4'],
  points: 1,
  title: 'a restarted server finds the list of members in its snapshot.',
  note: '16-membership#from-before',
  cites: 'Ongaro, dissertation §4.1, §5.1',
  shape: 'story',
  extraRules: [
    'one-change-at-a-time',
    'counts-by-newest',
    'snapshot-servers',
    'accepts-permitted-change',
  ],
  ignoredRules: RULES_OF_FIXED_CLUSTERS,
  witnesses: {
    grown: 'all five servers had applied the change to five, and taken a snapshot since',
    two: 'two of five were up, and asked for votes',
  },
  async run(story) {
    const { dice } = story;
    const all = story.startServers(5, { members: 3, snapshotEvery: dice.integer(3, 5) });
    story.world.declareCalm();
    const five = await changeServersTo(story, all);
    for (let i = 0; i < 6; i++) await story.proposeToLeader();
    const last = await story.proposeToLeader();
    await story.until(() => last !== undefined && story.isApplied(last.index), 1000);
    story.witness('grown', five && last !== undefined && story.isApplied(last.index, all));
    story.crash(...all);
    await story.sleep(50);
    // Two of the first three, of which they would be a majority.
    const [one = '', other = ''] = dice.shuffled(['n1', 'n2', 'n3']);
    const term = story.highestTerm();
    story.restart(one, other);
    await story.sleep(dice.between(1000, 1300));
    story.witness('two', story.highestTerm() > term);
    await story.healCluster();
    await story.proposeToLeader();
    await story.sleep(300);
  },
});
