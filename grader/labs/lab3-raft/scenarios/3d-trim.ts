import { reliableLink } from '#harness';
import { APPLY_TIMEOUT, defineScenario, reachAgreement, snapshotIndexOnDisk } from '#kit/lab3';

export default defineScenario({
  steps: ['D1'],
  points: 1,
  title: 'a log that is trimmed repeatedly stays short and correct.',
  note: '15-raft-snapshots#compaction',
  cites: 'Raft §7',
  shape: 'story',
  extraRules: ['log-is-trimmed'],
  options: { logEntries: 48 },
  // Constant latency prevents reordering. A reordered request would be rejected, and the leader
  // might then back up past the start of its trimmed log, which requires step D2.
  network: { ...reliableLink, latency: { kind: 'constant', value: 1 } },
  witnesses: {
    trimmed: 'every server saved a snapshot that covered the first thirty commands',
    burst: 'a leader accepted twenty commands at the same instant',
  },
  async run(story) {
    const { dice } = story;
    const ids = story.startServers(3, { snapshotEvery: dice.integer(5, 12) });
    await reachAgreement(story);
    story.world.declareCalm();
    for (let burst = 0; burst < 4; burst++) {
      const leader = (await story.waitForLeader()) ?? 'n1';
      const many = burst === 2 ? 20 : dice.integer(8, 20);
      const asked = Array.from({ length: many }, () => story.propose(leader));
      const taken = await Promise.all(asked);
      story.witness('burst', many === 20 && taken.every((one) => one !== undefined));
      await reachAgreement(story);
      await story.sleep(dice.between(0, 100));
    }
    for (let n = 0; n < 8; n++) await reachAgreement(story);
    await story.sleep(100);
    const isTrimmed = (): boolean => ids.every((id) => snapshotIndexOnDisk(story, id) >= 30);
    story.witness(
      'trimmed',
      isTrimmed() ||
        (await story.until(isTrimmed, APPLY_TIMEOUT, 'every server to save a snapshot')),
    );
  },
});
