import { defineScenario, reachAgreement, readFrom, waitForApply } from '#kit/lab3';

const CASES = {
  later: { seeds: [4], every: 10, name: 'the old replies arrive 60 ms into the second read' },
};

export default defineScenario({
  steps: ['E3'],
  points: 1,
  title: 'replies that confirm one read do not confirm a read that began later.',
  note: '23-raft-challenges#reads-without-the-log',
  cites: 'Ongaro, dissertation §6.4',
  shape: 'story',
  seeds: 4,
  extraRules: ['read-is-fresh', 'read-ends'],
  cases: CASES,
  witnesses: { late: 'old replies reached a leader after its successor had committed a command' },
  async run(story) {
    const { nemesis } = story;
    story.startServers(3, { returnsReadIndex: true });
    const old = (await reachAgreement(story))?.leader;
    if (old === undefined) return;
    const others = story.otherServers(old);
    const term = story.leaderTerm();
    story.note(`${old} starts to confirm a read, and is cut off. The replies are very late.`);
    // Speed up the followers' clocks, so that they elect a leader while the first read is pending.
    const fast = others.map((node) => nemesis.beginFault({ kind: 'skew', node, rate: 4 }));
    const replies = nemesis.hold({ to: old, kind: 'rpc-reply' });
    nemesis.drop({ to: old, kind: 'rpc' });
    void readFrom(story, old);
    await story.sleep(60);
    nemesis.drop({ from: old });
    const next = await story.waitForLeader({ above: term, among: others });
    for (const clock of fast) clock.end();
    if (next === undefined) return;
    const newer = await story.propose(next);
    const isCommitted = await waitForApply(story, newer?.index, [next]);
    void readFrom(story, old);
    // Long enough for the second read to start, but not for the first to time out.
    await story.sleep(story.isCase(CASES.later) ? 60 : 5);
    story.witness('late', isCommitted && replies.count > 0);
    replies.release();
    await story.sleep(750);
  },
});
