import { defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['A3'],
  points: 1,
  title: 'any four of seven servers can elect a leader.',
  note: '11-raft-elections#majorities-and-quorums',
  cites: 'Raft §5.2',
  shape: 'story',
  witnesses: {
    elections:
      'a new leader was elected four times after the leader and two followers were ' +
      'partitioned away',
  },
  async run(story) {
    const { nemesis, dice } = story;
    const ids = story.startServers(7);
    let elections = 0;
    for (let round = 0; round < 4; round++) {
      await story.sleep(dice.between(0, 100));
      const leader = await story.waitForLeader();
      if (leader === undefined) break;
      const above = story.leaderTerm();
      const others = dice.shuffled(ids.filter((id) => id !== leader));
      const cuts = [leader, ...others.slice(0, 2)].map((id) => nemesis.isolate(id));
      story.world.declareCalm();
      const next = await story.waitForLeader({ above, among: others.slice(2), within: 8000 });
      if (next !== undefined) elections++;
      for (const one of cuts) one.end();
    }
    story.witness('elections', elections === 4, `${elections} of 4 leaders had a successor`);
  },
});
