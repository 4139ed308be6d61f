import { defineScenario, PuppetLeader, repeatTerm, startWithPuppets } from '#kit/lab3';

/** Longer than the longest election timeout. */
const REFUSALS = 24;

export default defineScenario({
  steps: ['B1'],
  points: 1,
  title: 'a follower treats an AppendEntries as a heartbeat even if it rejects the entries.',
  note: '11-raft-elections#timers',
  cites: 'Raft, Figure 2: Followers',
  shape: 'story',
  seeds: 4,
  extraRules: ['election-timeout'],
  witnesses: { refused: "n1 rejected its leader's AppendEntries requests for more than a second" },
  async run(story) {
    startWithPuppets(story, 3);
    const length = story.dice.integer(2, 6);
    const leader = new PuppetLeader(story, 'n2', 2, repeatTerm(length, 1));
    story.note(
      "n2 is the leader. It never receives n1's rejections, so it keeps sending the same " +
        'request.',
    );
    let refusals = 0;
    for (let n = 0; n < REFUSALS; n++) {
      if ((await leader.append(length, 0)) === false) refusals++;
      await story.sleep(45);
    }
    story.witness('refused', refusals === REFUSALS);
  },
});
