import {
  changeServersTo,
  defineScenario,
  reachAgreement,
  requestChange,
  RULES_OF_MEMBERSHIP,
  pickMinority,
  varyNetwork,
} from '#kit/lab3';
import { beginSlowCalm } from '#kit/wide';

export default defineScenario({
  steps: ['E4'],
  points: 0,
  title: 'a cluster grows from two servers to seven and shrinks again, on any allowed network.',
  note: '16-membership#single-server-changes',
  cites: 'Ongaro, dissertation §4.1, §4.2',
  shape: 'story',
  seeds: 5,
  extraRules: RULES_OF_MEMBERSHIP,
  // The remaining servers are expected to elect a new leader.
  ignoredRules: ['steady-leader'],
  options: { leaderWithin: 15_000 },
  finalCheck: { skip: 'it allows fewer elections than the contract does on a slow network' },
  witnesses: { shrunk: 'the cluster had seven members, restarted, and then had two' },
  async run(story) {
    const { dice } = story;
    const snapshotEvery = story.vary('snapshots', [1000, 3]);
    const all = story.startServers(7, { members: 2, preVote: true, snapshotEvery });
    const { link } = varyNetwork(story);
    await reachAgreement(story, 2);
    beginSlowCalm(story, link);
    if (!(await changeServersTo(story, all, 20_000))) return;

    const leader = await story.waitForLeader();
    if (leader === undefined) return;
    const rest = story.otherServers(leader);
    story.note(`${leader} removes itself. All servers crash, and some of them restart.`);
    await requestChange(story, leader, rest, 2000);
    await story.sleep(dice.between(0, 150));
    story.crash(...all);
    await story.sleep(10);
    // This leaves a majority of both the old and the new configuration.
    const down = pickMinority(story, rest);
    for (const node of down) story.world.beginFault({ kind: 'crash', node });
    beginSlowCalm(story, link);
    if (!(await reachAgreement(story, 4, 60_000))) return;
    const running = rest.filter((id) => !down.includes(id));
    if (
      !(await changeServersTo(
        story,
        story.members().filter((id) => !down.includes(id)),
        20_000,
      ))
    )
      return;
    story.witness('shrunk', await changeServersTo(story, running.slice(0, 2), 60_000));
  },
});
