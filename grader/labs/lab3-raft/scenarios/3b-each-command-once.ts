import { proposeSequentially, defineScenario } from '#kit/lab3';

const COMMANDS = 12;
const BYTES = 900;

export default defineScenario({
  steps: ['B3'],
  earlierStep: 'B2',
  points: 1,
  title: 'a leader rarely sends a command to the same follower twice.',
  note: '12-raft-log#retries-batching-and-pipelining',
  shape: 'story',
  extraRules: ['few-bytes'],
  // Allows sending each command twice to both followers, plus heartbeats.
  options: { bytes: 2 * 2 * COMMANDS * BYTES + 12_000, budgetPeriod: 800 },
  finalCheck: { skip: 'its messages would count toward the limit, and there are no faults' },
  witnesses: { agreed: 'all servers applied twelve commands of 900 bytes each' },
  async run(story) {
    story.startServers(3);
    story.world.declareCalm();
    await story.waitForLeader();
    story.witness('agreed', await proposeSequentially(story, COMMANDS, BYTES));
    await story.sleep(200);
  },
});
