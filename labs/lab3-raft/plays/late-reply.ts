/** Note 12: a reply that is delayed across two elections. */
import type { NodeId } from '#harness';
import type { Play } from '#kit';
import { matchReplies, matchRequests, type RaftStory } from '#kit/lab3';
import { definePlay } from './define.ts';

/** The leader accepts commands, and only one other server receives them. */
async function replicateToOne(
  story: RaftStory,
  leader: NodeId,
  commands: readonly string[],
  only: NodeId,
): Promise<void> {
  const lost = story.nemesis.drop(
    matchRequests('AppendEntries', {
      where: ({ entries }, _from, to) => entries.length > 0 && to !== only,
    }),
  );
  for (const command of commands) void story.propose(leader, command);
  await story.sleep(75);
  lost.lift();
}

const lateReply = definePlay({
  id: 'late-reply',
  step: 'B3',
  misreading: 'rl-14-success-of-an-old-term',
  // These rules would stop the run at the mistake, before its consequence shows.
  ignoredRules: ['names-own-entry', 'commit-majority', 'apply-committed', 'leader-completeness'],
  opening:
    'n1 leads and accepts x1 and x2. Only n2 receives them, and its reply is delayed. n3 ' +
    'leads next, and its entry y replaces x1 and x2. Then n1 leads again and appends z at ' +
    'index 2. Only n4 receives z. Now the delayed reply arrives.',
  question: 'The reply says that n2 has two entries. How many of the five servers have z?',
  choices: ['One', 'Two', 'Three'],
  correct: 'Two',
  isDecisive: (event) => event.type === 'note' && event.text.startsWith('The slow reply'),
  answer:
    'Two servers have z, but n1 counts three and applies it. n1 only compares the reply’s ' +
    'term with its request’s term, and both are 1. But n1 is now the leader of a later ' +
    'term, and the entries that n2 acknowledged are gone. The next leader never received ' +
    'z and puts w at index 2, so two services diverge permanently.',
  async run(story) {
    const { nemesis } = story;
    story.startServers(5);
    await story.makeLeader('n1');
    const slow = nemesis.hold(matchReplies('AppendEntries', { from: 'n2', to: 'n1' }));
    await replicateToOne(story, 'n1', ['x1', 'x2'], 'n2');
    let cut = nemesis.beginFault({
      kind: 'halves',
      groups: [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5'],
      ],
    });
    slow.lift();
    await story.makeLeader('n3');
    await story.propose('n3', 'y');
    await story.until(() => story.isAppliedBy('y', 3));
    cut.end();
    await story.until(() => story.isAppliedBy('y', 5), 1000);
    await story.makeLeader('n1');
    await replicateToOne(story, 'n1', ['z'], 'n4');
    story.note('The slow reply arrives.');
    slow.release();
    await story.sleep(20);
    cut = nemesis.beginFault({
      kind: 'halves',
      groups: [
        ['n1', 'n4'],
        ['n2', 'n3', 'n5'],
      ],
    });
    await story.makeLeader('n3');
    await story.propose('n3', 'w');
    await story.until(() => story.isAppliedBy('w', 3), 500);
  },
});

export const lateReplies: readonly Play[] = [lateReply];
