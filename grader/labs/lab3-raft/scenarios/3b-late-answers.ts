import { matchReplies, defineScenario, witnessApplied } from '#kit/lab3';

const ANSWERS = 8;
const COMMANDS = 25;
const BYTES = 800;

export default defineScenario({
  steps: ['B3'],
  points: 1,
  title: 'a late reply never lowers matchIndex or nextIndex.',
  note: '12-raft-log#next-index',
  cites: 'Raft, Figure 2: matchIndex increases monotonically',
  shape: 'story',
  extraRules: ['few-bytes'],
  // Allows sending each command twice to both followers, plus heartbeats.
  options: { bytes: 2 * 2 * COMMANDS * (BYTES + 40) + 30_000 },
  witnesses: {
    late:
      'a leader stayed leader when eight replies about one entry arrived after a reply ' +
      'about 25 later entries',
    agreed: 'all servers applied all commands',
  },
  async run(story) {
    const { dice, nemesis } = story;
    story.startServers(3);
    await story.proposeToLeader();
    await story.until(() => story.isApplied(1), 1000);
    const leader = (await story.waitForLeader()) ?? '';
    const follower = dice.pick(story.otherServers(leader));
    story.note(`The next replies from ${follower} are delayed.`);
    const yes = matchReplies('AppendEntries', {
      from: follower,
      times: 1,
      where: (reply) => reply.success,
    });
    const held = Array.from({ length: ANSWERS }, () => nemesis.hold(yes));
    await story.until(() => held.every(({ count }) => count === 1), 3000);

    for (let n = 0; n < COMMANDS; n++) {
      await story.propose(leader, story.nextCommand().padEnd(BYTES, '.'));
      await story.sleep(10);
    }
    const all = await story.until(() => story.isApplied(1 + COMMANDS), 2000);
    story.note('The delayed replies arrive one by one.');
    for (const one of dice.shuffled(held)) {
      one.release();
      await story.sleep(dice.between(20, 40));
    }
    story.witness('late', all && story.isLeader(leader));
    witnessApplied(story, 'agreed', COMMANDS + 2);
  },
});
