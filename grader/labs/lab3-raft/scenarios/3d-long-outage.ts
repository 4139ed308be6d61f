import { defineScenario, keepAway, proposeMany, reachAgreement, witnessApplied } from '#kit/lab3';
import { OVER_1024 } from '#kit/wide';

/** In milliseconds. Matches the value in types.ts. */
const HEARTBEAT_INTERVAL = 50;

const CASES = {
  manyFailures: { seeds: [2], every: 10, name: 'the outage lasts for a thousand heartbeats' },
};

export default defineScenario({
  steps: ['D2'],
  points: 1,
  title: 'a follower catches up after an outage longer than the RPC timeout.',
  note: '15-raft-snapshots#installing-a-snapshot',
  cites: 'Raft §7',
  shape: 'story',
  seeds: 2,
  extraRules: ['sends-heartbeats'],
  cases: CASES,
  witnesses: { caught: 'a follower that had been down for eight seconds applied all commands' },
  async run(story) {
    const { dice } = story;
    story.startServers(3, { snapshotEvery: dice.integer(5, 10) });
    await reachAgreement(story);
    const leader = await story.waitForLeader();
    if (leader === undefined) return;
    const node = dice.pick(story.otherServers(leader));
    story.note(`${node} is down, so AppendEntries and InstallSnapshot calls to it time out.`);
    await keepAway(story, { kind: 'crash', node }, 20_000, async () => {
      for (const count of [2, 12]) {
        proposeMany(story, leader, count);
        await story.sleep(200);
      }
      // At one RPC per heartbeat interval, this makes more than a thousand RPCs fail.
      if (story.isCase(CASES.manyFailures)) await story.sleep(OVER_1024 * HEARTBEAT_INTERVAL);
    });
    witnessApplied(story, 'caught', 15);
  },
});
