import { defineScenario, SLOW_NETWORK } from '#kit/lab3';

/** Long enough for twelve failed elections with the longest allowed timeout. */
const MAX_WAIT = 15_000;

export default defineScenario({
  steps: ['A2'],
  points: 1,
  title: 'servers elect and keep a leader even if a round trip takes 100 ms.',
  note: '11-raft-elections#election-timers',
  cites: 'Raft §5.6',
  shape: 'story',
  network: SLOW_NETWORK,
  // Split votes are common on this network, so a correct program may need many elections.
  options: { leaderWithin: 6000 },
  witnesses: {
    kept: 'a leader was elected and was still leader a second later',
    next: 'the leader was partitioned away and a new one was elected',
  },
  async run(story) {
    story.startServers(3);
    story.world.declareCalm();
    const leader = await story.waitForLeader({ within: MAX_WAIT });
    const above = story.leaderTerm();
    await story.sleep(1000);
    if (leader === undefined) return;
    story.witness('kept', story.isLeader(leader) && story.leaderTerm() === above);
    story.nemesis.isolate(leader);
    story.world.declareCalm();
    const next = await story.waitForLeader({ above, within: MAX_WAIT });
    story.witness('next', next !== undefined);
  },
});
