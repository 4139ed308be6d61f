import {
  CHANGES_TIMEOUT,
  changeServersTo,
  defineScenario,
  RULES_OF_MEMBERSHIP,
  waitForApply,
} from '#kit/lab3';

export default defineScenario({
  steps: ['E4'],
  points: 1,
  title: "a server votes for a new member that it doesn't know about yet.",
  note: '16-membership#new-and-removed-servers',
  cites: 'Ongaro, dissertation §4.1',
  shape: 'story',
  seeds: 4,
  extraRules: RULES_OF_MEMBERSHIP,
  witnesses: {
    led: 'a new member was elected with the vote of a server that had missed both changes',
  },
  async run(story) {
    const { dice, nemesis } = story;
    const all = story.startServers(5, { members: 3, preVote: true });
    const leader = await story.waitForLeader();
    if (leader === undefined) return;
    const [away = '', other = ''] = dice.shuffled(all.slice(0, 3).filter((id) => id !== leader));
    nemesis.isolate(away);
    if (!(await changeServersTo(story, all, CHANGES_TIMEOUT))) return;
    const last = await story.proposeToLeader();
    const newcomers = all.slice(3);
    await waitForApply(story, last?.index, newcomers);
    story.note(`${leader} and ${other} stay down. Only a new member can win, with ${away}'s vote.`);
    for (const node of [leader, other]) story.world.beginFault({ kind: 'crash', node });
    nemesis.endAllFaults();
    story.witness('led', (await story.waitForLeader({ among: newcomers })) !== undefined);
    const next = await story.proposeToLeader();
    await waitForApply(story, next?.index);
  },
});
