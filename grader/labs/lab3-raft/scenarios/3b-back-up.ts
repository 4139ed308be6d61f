import { reachAgreement, lastIndexOnDisk, defineScenario, type RaftStory } from '#kit/lab3';

/** The number of entries by which the logs diverge. */
const MANY = 60;

async function proposeBatch(story: RaftStory, at: string, count: number): Promise<void> {
  await Promise.all(Array.from({ length: count }, () => story.propose(at)));
}

const CASES = {
  conflict: { seeds: [1], every: 2, name: 'the lagging servers have conflicting entries' },
  unknownTerm: { seeds: [3], every: 10, name: 'the logs differ from their first command' },
};

export default defineScenario({
  steps: ['B4'],
  points: 2,
  title: 'a leader finds where a log differs in a few round trips, without pausing.',
  note: '12-raft-log#fast-backtracking',
  cites: 'Raft §5.3, last paragraphs',
  shape: 'story',
  extraRules: ['few-round-trips', 'retries-immediately'],
  // A binary search takes 7 round trips, while backing up one entry at a time takes 60.
  options: { roundTrips: 12 },
  cases: CASES,
  witnesses: {
    parted:
      'two servers and the rest of the cluster each had 60 entries that the other side lacked',
    behind: 'two servers were missing 60 entries and had no conflicting ones',
    joined: 'the lagging servers applied the commands that the others had committed',
  },
  async run(story) {
    const { dice, nemesis } = story;
    story.startServers(5);
    // Without this command, later leaders have no entry of the conflicting term to look for.
    if (!story.isCase(CASES.unknownTerm)) await reachAgreement(story);
    const old = await story.waitForLeader();
    if (old === undefined) return;
    const [friend = '', ...others] = dice.shuffled(story.otherServers(old));
    const own = story.isCase(CASES.conflict) ? MANY : 0;
    story.note(
      `${old} and ${friend} are cut off, and ${old}, the leader, accepts ${own} commands.`,
    );
    const term = story.leaderTerm();
    nemesis.partition([old, friend], others);
    const base = lastIndexOnDisk(story, old);
    await proposeBatch(story, old, own);
    await story.until(() => lastIndexOnDisk(story, friend) >= base + own, 2000);
    const theirs = lastIndexOnDisk(story, friend);

    const leader = await story.waitForLeader({ above: term, among: others });
    story.note(`${leader} leads the others, and accepts ${MANY} commands.`);
    if (leader !== undefined) await proposeBatch(story, leader, MANY);
    await reachAgreement(story, 3);
    const apart = story.isAppliedBy(MANY, 3) && !story.isAppliedBy(MANY, 4);
    story.witness('parted', apart && theirs >= MANY);
    story.witness('behind', apart && theirs < MANY);

    story.note(`The network heals, but ${leader} is cut off. Its successor has a long log.`);
    nemesis.endAllFaults();
    nemesis.isolate(leader ?? '');
    const rest = story.otherServers(leader ?? '');
    await story.until(() => story.isApplied(MANY, rest), 10_000);
    const last = Math.min(...rest.map((id) => story.lastApplied(id)));
    story.witness('joined', last >= MANY, `after 10 seconds a server had applied ${last} entries`);
  },
});
