import { defineScenario, PuppetLeader, repeatTerm, startWithPuppets } from '#kit/lab3';
import { seedNumber } from '#kit/wide';

/** Enough rejections to span more than the maximum election timeout. */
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
  finalCheck: { skip: 'step B1 requires only a follower, and the other servers are puppets' },
  witnesses: { refused: "n1 rejected its leader's AppendEntries requests for more than a second" },
  async run(story) {
    startWithPuppets(story);
    const length = story.dice.integer(2, 6);
    // The seeds cover four cases: n1's log is either too short or conflicting, and the request is
    // either a heartbeat or carries one entry.
    if (seedNumber(story) % 4 >= 2)
      await new PuppetLeader(story, 'n3', 1, repeatTerm(length, 1)).append(0, length);
    const count = seedNumber(story) % 2;
    const leader = new PuppetLeader(story, 'n2', 2, repeatTerm(length + 1, 2));
    story.note("n2 is the leader. It never receives n1's rejections, so it repeats its request.");
    let refusals = 0;
    for (let n = 0; n < REFUSALS; n++) {
      if ((await leader.append(length, count)) === false) refusals++;
      await story.sleep(45);
    }
    story.witness('refused', refusals === REFUSALS);
  },
});
