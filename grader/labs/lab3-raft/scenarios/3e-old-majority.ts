import {
  CHANGES_TIMEOUT,
  changeServersTo,
  defineScenario,
  readFrom,
  waitForApply,
} from '#kit/lab3';

export default defineScenario({
  steps: ['E4'],
  points: 1,
  title: 'after a cluster grows to five servers, a read needs three of them.',
  note: '16-membership#single-server-changes',
  cites: 'Ongaro, dissertation §4.1, §6.4',
  shape: 'story',
  extraRules: ['read-is-fresh', 'read-is-confirmed', 'read-ends'],
  // The other scenarios check this. Here, it would fail a Raft before it has reached E4's todo.
  ignoredRules: ['counts-by-newest'],
  witnesses: {
    moved:
      'a leader that could reach only one of four followers received a read after the ' +
      'others had committed without it',
  },
  async run(story) {
    const { dice, nemesis } = story;
    const all = story.startServers(5, { members: 3 });
    const first = ['n1', 'n2', 'n3'];
    const five = await changeServersTo(story, all, CHANGES_TIMEOUT);
    const leader = await story.waitForLeader();
    const last = await story.proposeToLeader();
    await waitForApply(story, last?.index);
    if (leader === undefined || !five) return;
    // Unless the leader is a new member, it and `other` are a majority of the original three.
    const other = dice.pick(first.filter((id) => id !== leader));
    const rest = all.filter((id) => id !== leader && id !== other);
    nemesis.partition([leader, other], rest);
    const above = story.leaderTerm();
    const next = await story.waitForLeader({ above, among: rest, within: 3000 });
    const newer = next === undefined ? undefined : await story.propose(next);
    await waitForApply(story, newer?.index, rest);
    story.witness('moved', newer !== undefined && story.isAppliedBy(newer.index, 3));
    await readFrom(story, leader);
  },
});
