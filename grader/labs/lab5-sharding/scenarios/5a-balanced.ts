import { defineScenario, FIRST_CONFIG } from '#kit/lab5';

export default defineScenario({
  steps: ['A1'],
  points: 5,
  title: 'the shards stay balanced through any sequence of joins and leaves.',
  note: '19-sharding#rebalancing',
  shape: 'story',
  finalCheck: { skip: 'it only calls pure functions' },
  witnesses: { many: 'there were more groups than shards' },
  async run(story) {
    const { dice } = story;
    story.startPlanner();
    const away = dice.shuffled(Array.from({ length: 10 }, (_, i) => `g${i + 1}`));
    const groups: string[] = [];
    let { shards } = FIRST_CONFIG;
    for (let i = 0; i < 20; i++) {
      const isJoin = groups.length < 2 || (away.length > 0 && dice.chance(0.7));
      const [from, to] = isJoin ? [away, groups] : [groups, away];
      to.push(...from.splice(dice.integer(0, from.length - 1), 1));
      shards = await story.balance(shards, groups);
      story.witness('many', groups.length > shards.length);
    }
  },
});
