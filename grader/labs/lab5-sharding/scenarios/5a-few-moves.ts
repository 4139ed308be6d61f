import { defineScenario } from '#kit/lab5';

export default defineScenario({
  steps: ['A1'],
  points: 4,
  title: 'a join or a leave moves no more shards than necessary.',
  note: '19-sharding#rebalancing',
  shape: 'story',
  extraRules: ['few-moves'],
  finalCheck: { skip: 'it only calls pure functions' },
  witnesses: { uneven: 'one group had three shards more than another' },
  async run(story) {
    const { dice } = story;
    story.startPlanner();
    const groups = ['g1', 'g2', 'g3', 'g4', 'g5'];
    for (let i = 0; i < 10; i++) {
      const owners = dice.shuffled(groups).slice(0, dice.integer(1, 4));
      const shards = Array.from({ length: 8 }, () => dice.pick(owners));
      const counts = owners.map((group) => shards.filter((one) => one === group).length);
      story.witness('uneven', Math.max(...counts) - Math.min(...counts) >= 3);
      const gone = owners.length > 1 && dice.chance(0.5) ? owners[0] : undefined;
      const left = owners.filter((group) => group !== gone);
      await story.balance(shards, gone ? left : dice.shuffled([...new Set([...owners, 'g6'])]));
      // The same owners remain if the group that leaves has no shards.
      if (i === 9) await story.balance(shards, owners);
    }
  },
});
