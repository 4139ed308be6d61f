/** Note 16: the bug in single-server changes that was found in 2015. */
import type { EventOf, NodeId, TraceEvent } from '#harness';
import { isNote, type Play } from '#kit';
import type { RaftStory } from '#kit/lab3';
import { ONE_WAY_LATENCY, definePlay } from './define.ts';

/** Time in ms for a leader to send all its entries and receive the replies. */
const REPLICATION = 100 + 8 * ONE_WAY_LATENCY;
/** Time in ms that a server has to become leader. */
const PATIENCE = 8000;

async function elect(story: RaftStory, id: NodeId): Promise<boolean> {
  const hasWon = await story.makeLeader(id, PATIENCE);
  if (!hasWon) story.note(`${id} does not become leader.`);
  return hasWon;
}

async function change(story: RaftStory, leader: NodeId, servers: readonly NodeId[]): Promise<void> {
  story.note(`${leader} leads, and is asked to change the members to ${servers.join(' ')}.`);
  await story.appendTo(leader, 'changeServers', servers);
  await story.sleep(REPLICATION);
}

async function changeTwice(story: RaftStory): Promise<void> {
  const { nemesis } = story;
  story.startServers(5, { members: 4 });
  if (!(await elect(story, 'n1'))) return;

  const partition = nemesis.partition(['n1', 'n5'], ['n2', 'n3', 'n4']);
  await change(story, 'n1', ['n1', 'n2', 'n3', 'n4', 'n5']);
  if (!(await elect(story, 'n2'))) return;

  const isolation = nemesis.isolate('n4');
  await change(story, 'n2', ['n2', 'n3', 'n4']);

  nemesis.partition(['n1', 'n4', 'n5'], ['n2', 'n3']);
  for (const fault of [partition, isolation]) fault.end();
  story.note('n4 has neither change. Now it can reach only n1 and n5.');
  if (!(await elect(story, 'n1'))) return;
  story.note(`n1 is elected again, in term ${story.leaderTerm()}.`);
  await story.propose('n1', 'x1');
  await story.sleep(REPLICATION);
}

const isLogSaved = (event: TraceEvent): event is EventOf<'durable'> =>
  event.type === 'durable' && 'log' in event.cells;

const twoChanges = definePlay({
  id: 'two-changes',
  step: 'E4',
  misreading: 'e4-changes-before-its-own-term',
  // This rule would stop the run when n1 is elected, before the consequence.
  ignoredRules: ['leader-completeness'],
  opening:
    'The members are n1 to n4, and a leader may change them as soon as it is elected. n1 adds ' +
    'n5, but only n5 hears of it. Then n2 is elected and removes n1, and commits that with n3. ' +
    'Each change adds or removes just one server.',
  question: 'n1 now asks n4 and n5 for their votes. Can it win, without the committed entry?',
  choices: [
    'No, because it has been removed',
    'No, because any two majorities overlap',
    'Yes, and it commits a different entry at that index',
  ],
  correct: 'Yes, and it commits a different entry at that index',
  isDecisive: (event) => isLogSaved(event) && event.node === 'n4',
  focus: {
    from: isNote('n1 leads'),
    hide: ['send', 'save', 'durable', 'fault', 'invoke', 'return'],
    keep: [isLogSaved],
  },
  answer:
    'Yes. n1, n4 and n5 are a majority of n1’s configuration, and n2 and n3 are a majority of ' +
    'n2’s. Each is one server away from the old configuration, but they are two servers apart. ' +
    'The fix is that n2 must first commit an entry of its own term under the old configuration. ' +
    'That entry would have reached n4, which would then refuse to vote for n1.',
  run: changeTwice,
});

export const membershipPlays: readonly Play[] = [twoChanges];
