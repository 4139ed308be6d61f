import { defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['A3'],
  points: 1,
  title: 'whenever a leader fails, the other servers elect a new leader.',
  note: '11-raft-elections#election-timers',
  cites: 'Raft §5.2',
  shape: 'story',
  witnesses: {
    again: 'four leaders in a row were partitioned away, and each was replaced',
  },
  async run(story) {
    const { nemesis, dice } = story;
    story.startServers(dice.pick([3, 3, 5]));
    let elected = 0;
    for (let round = 0; round < 4; round++) {
      const leader = await story.waitForLeader();
      if (leader === undefined) break;
      story.note(`${leader} leads, and is cut off.`);
      const cut = nemesis.isolate(leader);
      const others = story.otherServers(leader);
      story.world.declareCalm();
      const next = await story.waitForLeader({ above: story.leaderTerm(), among: others });
      if (next !== undefined) elected++;
      await story.sleep(dice.between(0, 300));
      cut.end();
      await story.sleep(dice.between(0, 300));
    }
    story.witness('again', elected === 4, `${elected} of 4 leaders had a successor`);
  },
});
