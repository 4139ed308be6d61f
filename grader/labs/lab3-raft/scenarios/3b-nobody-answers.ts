import { defineScenario, proposeSequentially, waitForApply } from '#kit/lab3';

const COMMANDS = 40;

export default defineScenario({
  steps: ['B3'],
  earlierStep: 'B2',
  points: 1,
  title: 'a leader sends heartbeats but no extra messages if a follower does not reply.',
  note: '12-raft-log#retries-batching-and-pipelining',
  shape: 'story',
  extraRules: ['sends-heartbeats', 'few-messages'],
  // Allows twice the messages that two followers need for 80 commands and 45 heartbeats, and 20
  // rapid retries to a follower that isn't replying.
  options: { messages: 500, budgetPeriod: 1500, unanswered: 20 },
  witnesses: {
    away: 'a leader applied forty commands and stayed leader while one follower did not reply',
  },
  async run(story) {
    const { dice, nemesis } = story;
    story.startServers(3);
    story.world.declareCalm();
    await story.waitForLeader();
    // The message limit is only meaningful if the cluster can commit at all.
    if (!(await proposeSequentially(story, 1))) return;
    const leader = (await story.waitForLeader()) ?? '';
    const away = dice.pick(story.otherServers(leader));
    story.note(`${away}, a follower, is cut off, and ${leader} receives forty commands.`);
    nemesis.isolate(away);
    const missed = story.lastApplied(away);
    for (let n = 0; n < COMMANDS; n++) {
      await story.propose(leader);
      await story.sleep(dice.between(0, 4));
    }
    story.note('Now commands arrive one at a time, at least one in every heartbeat interval.');
    for (const end = story.now() + 800; story.now() < end; await story.sleep(dice.between(10, 30)))
      await story.propose(leader);
    const isApplied = await waitForApply(story, missed + COMMANDS, [leader]);
    story.witness('away', isApplied && story.isLeader(leader));
  },
});
