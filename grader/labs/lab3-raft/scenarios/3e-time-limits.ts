import {
  defineScenario,
  reachAgreement,
  readFrom,
  transferLeadership,
  pickMinority,
  proposeBurst,
  varyAnySize,
  varyFastNetwork,
  varyNetwork,
} from '#kit/lab3';

export default defineScenario({
  steps: ['E3'],
  points: 0,
  title: 'transfers and reads meet their time limits with a bare majority of any size.',
  note: '23-raft-challenges#leadership-transfer',
  cites: 'Ongaro, dissertation §3.10, §6.4',
  shape: 'story',
  seeds: 6,
  extraRules: ['hands-over', 'read-is-fresh', 'read-ends', 'read-is-answered'],
  // The leader is expected to step down during a transfer.
  ignoredRules: ['steady-leader'],
  finalCheck: { skip: 'it allows fewer elections than the contract does on a slow network' },
  witnesses: { read: 'a bare majority changed its leader, which then answered reads' },
  async run(story) {
    const { dice, world } = story;
    const ids = story.startServers(varyAnySize(story), { preVote: dice.chance(0.5) });
    const leader = (await reachAgreement(story))?.leader;
    if (leader === undefined) return;
    const successor = dice.pick(story.otherServers(leader));
    story.crash(...pickMinority(story, ids, [leader, successor]));
    world.setDials(varyFastNetwork(story).link);
    world.declareCalm();
    await story.sleep(dice.between(0, 50));
    story.note(`${leader} accepts 100 commands, and immediately transfers its leadership.`);
    await proposeBurst(story, leader, 100);
    transferLeadership(story, leader, successor);
    await story.sleep(300);

    world.setDials(varyNetwork(story).link);
    if (!(await reachAgreement(story))) return;
    story.note(`${successor} receives ten reads at once.`);
    const reads = await Promise.race([
      Promise.all(Array.from({ length: 10 }, () => readFrom(story, successor))),
      story.sleep(1000),
    ]);
    story.witness('read', reads?.every(Boolean) === true);
  },
});
