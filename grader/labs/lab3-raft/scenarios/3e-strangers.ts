import {
  CHANGES_TIMEOUT,
  changeServersTo,
  defineScenario,
  matchConfigurations,
  RULES_OF_MEMBERSHIP,
  waitForApply,
  type RaftStory,
} from '#kit/lab3';

/** The others add n4 without its knowledge, and then need its vote. */
async function needOutsider(story: RaftStory): Promise<void> {
  const all = story.startServers(4, { members: 3, preVote: true });
  story.nemesis.drop(matchConfigurations({ to: 'n4' }));
  if (!(await changeServersTo(story, all, CHANGES_TIMEOUT))) return;
  const leader = await story.waitForLeader();
  if (leader === undefined) return;
  story.note(`${leader} stays down. The others need n4, which doesn't know that it is a member.`);
  const term = story.leaderTerm();
  story.world.beginFault({ kind: 'crash', node: leader });
  story.nemesis.endAllFaults();
  await story.waitForLeader({ above: term });
}

const CASES = {
  outsider: { seeds: [2], every: 4, name: "a new member's vote is needed before it has its entry" },
};

export default defineScenario({
  steps: ['E4'],
  points: 1,
  title: 'a server votes even if its configuration lacks the candidate, or the server itself.',
  note: '16-membership#new-and-removed-servers',
  cites: 'Ongaro, dissertation §4.1',
  shape: 'story',
  seeds: 4,
  extraRules: RULES_OF_MEMBERSHIP,
  cases: CASES,
  witnesses: {
    led: 'a new member was elected with the vote of a server that had missed both changes',
  },
  async run(story) {
    if (story.isCase(CASES.outsider)) return needOutsider(story);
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
