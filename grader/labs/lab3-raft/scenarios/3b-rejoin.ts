import {
  reachAgreement,
  defineScenario,
  matchRequests,
  type AcceptedCommand,
  type RaftStory,
} from '#kit/lab3';

/**
 * Isolates or pauses the leader until it is replaced, and then lets it rejoin. Returns the commands
 * that it accepted just after the partition or just before the pause.
 */
async function deposeAndRejoin(
  story: RaftStory,
  how: 'cut' | 'paused',
): Promise<AcceptedCommand[]> {
  const { dice, nemesis } = story;
  const old = await story.waitForLeader();
  if (old === undefined) return [];
  const term = story.leaderTerm();
  story.note(`${old} leads, and is ${how === 'cut' ? 'cut off' : 'about to be paused'}.`);
  const cut = how === 'cut' ? nemesis.isolate(old) : undefined;
  const asked = Array.from({ length: dice.integer(2, 5) }, () => story.propose(old));
  const accepted = (await Promise.all(asked)).flatMap((one) => one ?? []);
  const paused = how === 'paused' ? nemesis.pause(old) : undefined;

  const next = await story.waitForLeader({ above: term, among: story.otherServers(old) });
  for (let n = dice.integer(1, 3); n > 0; n--) await reachAgreement(story, 2);
  if (dice.chance(0.5)) void story.propose(old);
  story.note(`${old} is back.`);
  cut?.end();
  paused?.end();
  if (cut && story.isCase(CASES.fromReply)) {
    // Block the new leader's AppendEntries for a while, so that the old leader learns the new term
    // from a reply even if it is slow.
    const unheard = nemesis.drop(matchRequests('AppendEntries', { to: old }));
    await story.sleep(200);
    unheard.lift();
  }
  story.witness(how, accepted.length > 1 && next !== undefined);
  await story.sleep(dice.between(0, 100));
  await reachAgreement(story);
  // The old leader must refuse this: by now, even a slow server knows that it was replaced.
  await story.propose(old);
  return accepted;
}

const CASES = {
  fromReply: { seeds: [2], every: 10, name: 'the old leader learns the new term from a reply' },
};

export default defineScenario({
  steps: ['B3'],
  points: 1,
  title: 'a former leader drops its uncommitted entries, and accepts no more commands.',
  note: '13-raft-safety#leader-completeness',
  cites: 'Raft §5.3',
  shape: 'story',
  cases: CASES,
  witnesses: {
    cut: 'a partitioned leader accepted commands, and a new leader was elected',
    paused: 'a leader was paused while a new one was elected, and then resumed',
    replaced:
      'all servers applied different commands at indexes where an old leader had accepted ' +
      'its own',
  },
  async run(story) {
    story.startServers(3);
    await reachAgreement(story);
    for (const how of story.dice.shuffled(['cut', 'paused'] as const)) {
      const accepted = await deposeAndRejoin(story, how);
      const lost = accepted.filter(({ command }) => !story.isAppliedBy(command, 1));
      story.witness(
        'replaced',
        lost.some(({ index }) => story.isApplied(index)),
      );
    }
  },
});
