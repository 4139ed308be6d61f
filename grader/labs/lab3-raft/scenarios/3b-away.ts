import { reachAgreement, defineScenario, witnessApplied } from '#kit/lab3';
import { OVER_128, OVER_1024, waitWhileProgressing } from '#kit/wide';

/** More entries than fit in one AppendEntries request. */
const MANY = OVER_128;
/** Just under the size limit in types.ts, leaving room for quotes. */
const LARGEST_COMMAND = 3990;

const CASES = {
  manyCommands: { seeds: [2], every: 10, name: 'the follower misses 1,030 commands' },
  largeCommands: { seeds: [3], every: 10, name: 'the commands have the maximum size' },
};

export default defineScenario({
  steps: ['B3'],
  points: 1,
  title: 'a follower that was partitioned applies all missed commands in order.',
  note: '12-raft-log#applying-entries',
  cites: 'Raft §5.3',
  shape: 'story',
  cases: CASES,
  witnesses: { caught: 'a follower that had missed 130 entries applied them all' },
  async run(story) {
    const { dice, nemesis } = story;
    story.startServers(3);
    await reachAgreement(story);
    const leader = (await story.waitForLeader()) ?? '';
    const away = dice.pick(story.otherServers(leader));
    const count = story.isCase(CASES.manyCommands) ? OVER_1024 : MANY;
    const length = story.isCase(CASES.largeCommands) ? LARGEST_COMMAND : 0;
    const propose = () => story.propose(leader, story.nextCommand().padEnd(length, '.'));
    story.note(`${away} is cut off, and misses ${count} commands.`);
    const cut = nemesis.isolate(away);
    const missed = story.lastApplied(away);
    for (let left = count; left > 0;) {
      const together = Math.min(left, dice.integer(10, 40));
      await Promise.all(Array.from({ length: together }, propose));
      left -= together;
    }
    await reachAgreement(story, 2);
    cut.end();
    if (count > MANY || length > 0) {
      const progress = (): number => story.lastApplied(away);
      const isDone = (): boolean => progress() >= missed + count;
      await waitWhileProgressing(story, { progress, isDone, lull: 3000 });
    }
    witnessApplied(story, 'caught', missed + MANY);
  },
});
