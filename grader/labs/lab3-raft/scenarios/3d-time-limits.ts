import {
  defineScenario,
  pickMinority,
  proposeBurst,
  reachAgreement,
  varyAnySize,
  varyNetwork,
  waitForApply,
} from '#kit/lab3';
import { beginSlowCalm } from '#kit/wide';

export default defineScenario({
  steps: ['D3'],
  points: 0,
  title: 'after a full restart, a bare majority meets the time limits on any allowed network.',
  note: '12-raft-log#committing-entries',
  cites: 'Raft §5.6',
  shape: 'story',
  seeds: 6,
  // The limit for four or more servers on a slow network. `3c-election-limit` has the rest.
  options: { leaderWithin: 15_000 },
  finalCheck: { skip: 'it allows fewer elections than the contract does on a slow network' },
  witnesses: { applied: 'a bare majority restarted, and then applied new commands' },
  async run(story) {
    const { dice, world } = story;
    const { link, backlog } = varyNetwork(story);
    const snapshotEvery = story.vary('snapshots', [10_000, 10_000, 70, 7]);
    const ids = story.startServers(varyAnySize(story), { snapshotEvery });
    const first = (await reachAgreement(story))?.leader;
    if (first === undefined) return;
    const behind = pickMinority(story, ids, [first]);
    story.note(`${behind.length} of the servers miss ${backlog - 1} commands.`);
    story.crash(...behind);
    await proposeBurst(story, first, backlog - 2);
    if (!(await reachAgreement(story))) return;

    const down = pickMinority(story, ids, dice.chance(0.5) ? behind : []);
    story.note(`All servers crash, and ${ids.length - down.length} of them restart.`);
    story.crash(...ids);
    await story.sleep(10);
    for (const node of down) world.beginFault({ kind: 'crash', node });
    beginSlowCalm(story, link);
    const accepted = await story.proposeToLeader(story.nextCommand(), 60_000);
    if (!accepted) return;
    await waitForApply(story, accepted.index);
    story.note(`${accepted.leader} receives ${backlog} commands at once.`);
    await proposeBurst(story, accepted.leader, backlog);
    story.witness('applied', await waitForApply(story, accepted.index + backlog));
  },
});
