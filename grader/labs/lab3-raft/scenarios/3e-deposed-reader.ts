import { defineScenario, readFrom, waitForApply } from '#kit/lab3';

export default defineScenario({
  steps: ['E3'],
  points: 2,
  title: 'only the current leader answers reads, even if a deposed one believes that it leads.',
  note: '23-raft-challenges#reads-without-the-log',
  cites: 'Ongaro, dissertation §6.4',
  shape: 'story',
  extraRules: ['read-is-fresh', 'read-ends', 'read-is-answered'],
  witnesses: {
    behind: 'a deposed leader received a read after the other servers had committed without it',
    answered: 'the leader of the majority answered a read',
  },
  async run(story) {
    const { dice, nemesis } = story;
    story.startServers(5, { returnsReadIndex: true });
    const old = await story.waitForLeader();
    if (old === undefined) return;
    const first = await story.propose(old);
    await waitForApply(story, first?.index, [old]);
    const term = story.leaderTerm();
    const rest = dice.shuffled(story.otherServers(old));
    const groups = [[old, rest[0] ?? ''], rest.slice(1)] as const;
    const cut = nemesis.beginFault({ kind: 'halves', groups });
    const leader = await story.waitForLeader({ above: term, among: groups[1] });
    if (leader === undefined) return;
    const accepted = await story.propose(leader);
    await waitForApply(story, accepted?.index, [leader]);
    story.witness('behind', !story.isApplied(accepted?.index ?? Infinity, [old]));
    const reads = [readFrom(story, old), readFrom(story, leader)];
    story.witness('answered', await (reads[1] ?? false));
    await story.sleep(dice.between(0, 600));
    cut.end();
    // `old` can reach the others again, but they are in a newer term, so it must not treat their
    // replies as confirming this read.
    void readFrom(story, old);
    await story.healCluster();
    const last = await story.proposeToLeader();
    await waitForApply(story, last?.index);
    if (last) await readFrom(story, last.leader);
    await story.sleep(1000);
  },
});
