import {
  proposeSequentially,
  defineScenario,
  SLOW_NETWORK,
  catchUpSlowly,
  type RaftStory,
} from '#kit/lab3';

/** A command must commit even if more keep arriving, less than a round trip apart. */
async function proposeSteadily(story: RaftStory): Promise<void> {
  const first = await story.proposeToLeader();
  if (!first) return;
  const end = story.now() + 2000;
  while (story.now() < end && !story.isApplied(first.index)) {
    await story.propose(first.leader);
    await story.sleep(70);
  }
}

const CASES = {
  steady: { seeds: [1], every: 2, name: 'commands arrive less than a round trip apart' },
  catchUp: { seeds: [2], every: 2, name: 'a follower has to catch up' },
};

export default defineScenario({
  steps: ['B3'],
  points: 1,
  title: 'servers commit commands and catch up even if a round trip takes 100 ms.',
  note: '12-raft-log#committing-entries',
  cites: 'Raft §5.6',
  shape: 'story',
  network: SLOW_NETWORK,
  cases: CASES,
  witnesses: { agreed: 'three servers applied three commands in sequence' },
  async run(story) {
    story.startServers(3);
    story.world.declareCalm();
    await story.waitForLeader();
    story.witness('agreed', await proposeSequentially(story, 3));
    if (story.isCase(CASES.steady)) await proposeSteadily(story);
    if (story.isCase(CASES.catchUp)) await catchUpSlowly(story, 2);
  },
});
