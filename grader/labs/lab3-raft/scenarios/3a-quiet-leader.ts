import { defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['A2'],
  points: 1,
  title: 'a leader sends few heartbeats, and no follower starts an election.',
  note: '11-raft-elections#election-timers',
  cites: 'Raft §5.2',
  shape: 'story',
  extraRules: ['sends-heartbeats', 'few-messages'],
  // Two followers need 200 heartbeats in 5 s. Allow about double, for programs that resend some.
  options: { messages: 450, twins: 20, lateHeartbeats: 30 },
  finalCheck: { skip: 'its messages would count toward the limit, and there are no faults' },
  witnesses: { quiet: 'one server stayed leader for five seconds' },
  async run(story) {
    story.startServers(3);
    story.world.declareCalm();
    const leader = await story.waitForLeader();
    const term = story.highestTerm();
    await story.sleep(5000);
    const quiet = leader !== undefined && story.isLeader(leader) && story.highestTerm() === term;
    story.witness('quiet', quiet, `the term rose from ${term} to ${story.highestTerm()}`);
  },
});
