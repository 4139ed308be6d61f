import { proposeSequentially, defineScenario } from '#kit/lab3';

export default defineScenario({
  steps: ['B3'],
  earlierStep: 'B2',
  points: 1,
  title: 'servers need few messages to apply ten commands.',
  note: '12-raft-log#retries-batching-and-pipelining',
  shape: 'story',
  extraRules: ['few-messages'],
  // 60 heartbeats plus 20 requests for the commands, doubled for slack.
  options: { messages: 160, budgetPeriod: 1500 },
  finalCheck: { skip: 'its messages would count toward the limit, and there are no faults' },
  witnesses: { agreed: 'all servers applied ten commands, and then ran for another second' },
  async run(story) {
    story.startServers(3);
    story.world.declareCalm();
    await story.waitForLeader();
    const agreed = await proposeSequentially(story, 10);
    await story.sleep(1000);
    story.witness('agreed', agreed);
  },
});
