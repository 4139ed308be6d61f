import { defineScenario, PuppetLeader, repeatTerm, startWithPuppets } from '#kit/lab3';

/** Enough rejections to span more than the maximum election timeout. */
const REFUSALS = 24;

const CASES = {
  entry: { seeds: [1], every: 2, name: 'the rejected request carries an entry' },
  conflict: { seeds: [2, 3], every: 4, name: "n1's log conflicts with the leader's" },
};

export default defineScenario({
  steps: ['B1'],
  points: 1,
  title: 'a follower treats an AppendEntries as a heartbeat even if it rejects the entries.',
  note: '11-raft-elections#election-timers',
  cites: 'Raft, Figure 2: Followers',
  shape: 'story',
  seeds: 4,
  extraRules: ['election-timeout'],
  finalCheck: { skip: 'step B1 requires only a follower, and the other servers are puppets' },
  cases: CASES,
  witnesses: { refused: "n1 rejected its leader's AppendEntries requests for more than a second" },
  async run(story) {
    startWithPuppets(story);
    const length = story.dice.integer(2, 6);
    // Without a conflict, n1 rejects the request because its log is too short.
    if (story.isCase(CASES.conflict))
      await new PuppetLeader(story, 'n3', 1, repeatTerm(length, 1)).append(0, length);
    const count = story.isCase(CASES.entry) ? 1 : 0;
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
