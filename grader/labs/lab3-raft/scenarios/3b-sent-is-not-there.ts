import {
  reachAgreement,
  hasCommandOnDisk,
  matchReplies,
  matchRequests,
  defineScenario,
  type AcceptedCommand,
} from '#kit/lab3';

export default defineScenario({
  steps: ['B3'],
  points: 1,
  title: 'until a follower has acknowledged an entry, its copy does not count.',
  note: '12-raft-log#nextindex-and-matchindex',
  cites: 'Raft §5.3, Figure 2: matchIndex',
  shape: 'story',
  witnesses: {
    answered:
      'both followers had an entry, and their replies arrived after the leader had appended ' +
      'more',
    alone: 'only the leader had those newer entries for some time',
  },
  async run(story) {
    const { dice, nemesis } = story;
    story.startServers(3);
    await reachAgreement(story);
    const leader = (await story.waitForLeader()) ?? '';
    const followers = story.otherServers(leader);
    story.note(`${leader} leads. The followers' replies to its next command are delayed.`);
    const held = nemesis.hold(matchReplies('AppendEntries', { to: leader }));
    const first = await story.propose(leader);
    const there = (id: string): boolean => hasCommandOnDisk(story, id, first?.command ?? '');
    const both = await story.until(() => followers.every(there), 500);

    story.note(
      "The leader's requests are now lost. It appends more entries, and then the replies " +
        'arrive.',
    );
    nemesis.drop(matchRequests('AppendEntries', { from: leader }));
    const made: (AcceptedCommand | undefined)[] = [];
    for (let n = dice.integer(1, 4); n > 0; n--) made.push(await story.propose(leader));
    held.lift();
    held.release();
    story.witness('answered', both);
    await story.sleep(dice.between(50, 150));
    const alone = (id: string): boolean =>
      made.some((one) => !hasCommandOnDisk(story, id, one?.command ?? ''));
    story.witness('alone', made.every((one) => one !== undefined) && followers.every(alone));
  },
});
