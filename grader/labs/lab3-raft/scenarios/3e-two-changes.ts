import {
  APPLY_TIMEOUT,
  defineScenario,
  requestChange,
  waitForApply,
  withholdNoOp,
} from '#kit/lab3';

export default defineScenario({
  steps: ['E4'],
  points: 1,
  title: 'two leaders never make conflicting membership changes.',
  note: '16-membership#single-server-changes',
  cites: 'Ongaro, message to raft-dev of 10 July 2015',
  shape: 'story',
  extraRules: ['one-change-at-a-time', 'own-term-first'],
  witnesses: {
    asked: 'two leaders were asked to make different changes to the same configuration',
    back:
      'the first leader, or the server that it had added, was elected under the first ' +
      "leader's configuration",
  },
  async run(story) {
    const { dice, nemesis } = story;
    const all = story.startServers(5, { members: 4 });
    const first = await story.waitForLeader();
    if (first === undefined) return;
    const entry = await story.propose(first);
    await waitForApply(story, entry?.index, [first]);
    const rest = story.otherServers(first, 'n5');
    // The first leader adds n5, and only n5 receives the change.
    const cut = nemesis.partition([first, 'n5'], rest);
    // Read the term now: the others may elect a leader before `first` accepts the change.
    const above = story.leaderTerm();
    const noOps = rest.map((id) => withholdNoOp(story, id));
    const added = await requestChange(story, first, all, APPLY_TIMEOUT);
    await story.sleep(60);
    // A second leader is elected under the old configuration, and is asked to remove the first.
    const second = await story.waitForLeader({ above, among: rest });
    if (second === undefined) return;
    const [third = '', fourth = ''] = dice.shuffled(rest.filter((id) => id !== second));
    const away = nemesis.isolate(fourth);
    for (const noOp of noOps) noOp.lift();
    await story.appendTo(second, 'changeServers', rest);
    story.witness('asked', added !== undefined && story.isLeader(second));
    await story.propose(second);
    await story.sleep(60);
    // `first`, n5 and `fourth` are a majority of the first leader's new configuration.
    const term = story.leaderTerm();
    for (const fault of [cut, away]) fault.end();
    const side = [first, 'n5', fourth];
    const apart = nemesis.partition(side, [second, third]);
    const back = await story.waitForLeader({ above: term, among: side, within: 2500 });
    story.witness('back', back === first || back === 'n5');
    await story.proposeToLeader();
    await story.sleep(100);
    apart.end();
  },
});
