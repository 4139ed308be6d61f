import { defineScenario, type RaftStory } from '#kit/lab3';

const ROUNDS = 4;
/** Longer than the `starts-election` rule's time limit. */
const MAX_WAIT = 1500;

/** Asks for n1's vote shortly before its timer can expire, and waits for its next election. */
async function obtainVote(story: RaftStory): Promise<void> {
  await story.sleep(story.dice.between(180, 240));
  const term = story.highestTerm() + 1;
  story.note(`n2 asks for n1's vote in term ${term}, and then falls silent.`);
  await story.puppet('n2').requestVote('n1', { term });
  await story.until(() => story.highestTerm() > term, MAX_WAIT);
}

/** Keeps asking for a vote that n1 has already cast, until n1 starts another election. */
async function obtainRefusals(story: RaftStory): Promise<void> {
  const term = story.highestTerm();
  story.note(`n3 keeps asking for n1's vote in term ${term}.`);
  for (const end = story.now() + MAX_WAIT; story.now() < end;) {
    await story.puppet('n3').requestVote('n1', { term });
    if (await story.until(() => story.highestTerm() > term, 100)) return;
  }
}

export default defineScenario({
  steps: ['A2', 'A3'],
  points: 1,
  title: 'a heartbeat or a granted vote resets the election timer, but a refusal does not.',
  note: '11-raft-elections#stepping-down',
  cites: 'Raft §5.2',
  shape: 'story',
  extraRules: ['election-timeout', 'starts-election'],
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
      if (!(await story.until(asks, MAX_WAIT))) break;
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
    await story.until(() => story.highestTerm() > again, MAX_WAIT);
    for (let round = 0; round < 2; round++) await obtainVote(story);
    await obtainRefusals(story);
  },
});
