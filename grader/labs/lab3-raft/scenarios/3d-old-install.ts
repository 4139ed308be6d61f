import { reachAgreement, matchRequests, defineScenario } from '#kit/lab3';

const CASES = {
  newerSnapshot: { seeds: [2], every: 10, name: 'the server has a newer snapshot of its own' },
};

export default defineScenario({
  steps: ['D3'],
  earlierStep: 'D2',
  points: 1,
  title: 'if a snapshot arrives twice, the second copy changes nothing.',
  note: '15-raft-snapshots#installing-a-snapshot',
  cites: 'Raft §7',
  shape: 'story',
  cases: CASES,
  witnesses: {
    running: 'a duplicate snapshot reached a server that had already applied later entries',
    restarted: 'a duplicate snapshot reached its original receiver after a restart',
  },
  async run(story) {
    const { dice, nemesis, world } = story;
    story.startServers(3, { snapshotEvery: dice.integer(5, 8) });
    for (const name of dice.shuffled(['running', 'restarted'] as const)) {
      await reachAgreement(story);
      const leader = (await story.waitForLeader()) ?? 'n1';
      const away = dice.pick(story.otherServers(leader));
      story.note(`${away} is cut off, and receives a snapshot when it reconnects.`);
      const cut = nemesis.isolate(away);
      for (let n = dice.integer(9, 14); n > 0; n--) await reachAgreement(story, 2);
      // Keep a copy of the first InstallSnapshot in every term. One copy isn't enough, since the
      // server may reject the earliest request for its stale term.
      const terms = new Set<number>();
      const where = ({ term }: { term: number }): boolean => terms.size < terms.add(term).size;
      const copy = nemesis.holdCopy(matchRequests('InstallSnapshot', { to: away, where }));
      cut.end();
      world.declareCalm();
      // After nine commands, the server has a newer snapshot of its own.
      const more = story.isCase(CASES.newerSnapshot) ? 9 : dice.integer(2, 6);
      for (let n = more; n > 0; n--) await reachAgreement(story);

      const before = world.nodes.get(away)?.lifeCount;
      if (name === 'restarted') {
        story.crash(away);
        await story.sleep(dice.between(5, 50));
        story.restart(away);
        await story.sleep(dice.between(1, 5));
      }
      story.note('A duplicate of the snapshot arrives.');
      copy.release();
      const after = world.nodes.get(away)?.lifeCount;
      story.witness(name, copy.count > 0 && (before === after) === (name === 'running'));
      await reachAgreement(story);
    }
  },
});
