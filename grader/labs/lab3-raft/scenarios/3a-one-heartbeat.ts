import { defineScenario } from '#kit/lab3';

const ROUNDS = 4;

export default defineScenario({
  steps: ['A2', 'A3'],
  points: 1,
  title: 'a candidate that receives a heartbeat waits a full election timeout.',
  note: '11-raft-elections#step-down',
  cites: 'Raft §5.2',
  shape: 'story',
  extraRules: ['election-timeout'],
  witnesses: {
    followed: 'a candidate accepted a single heartbeat from the leader of its term, four times',
    again: 'the candidate started a new election each time the heartbeats stopped',
  },
  async run(story) {
    const { dice } = story;
    const puppets = ['n2', 'n3'].map((id) => story.puppet(id));
    story.startServers(3, { puppets: ['n2', 'n3'] });
    let followed = 0;
    let again = 0;
    for (let term = 0; again < ROUNDS; again++) {
      const asks = () => story.highestTerm() > term;
      if (!(await story.until(asks, 1500))) break;
      term = story.highestTerm();
      await story.sleep(dice.between(100, 240));
      if (story.highestTerm() > term) break;
      const [winner] = dice.shuffled(puppets);
      story.note(`n1 has no votes. ${winner?.id} wins term ${term} and sends one heartbeat.`);
      if ((await winner?.appendEntries('n1', { term }))?.success) followed++;
    }
    story.witness(
      'followed',
      followed === ROUNDS,
      `n1 accepted ${followed} of ${again} heartbeats`,
    );
    story.witness('again', again === ROUNDS, `n1 started ${again} of ${ROUNDS} elections`);
    await story.until(() => story.highestTerm() > again, 1500);
  },
});
