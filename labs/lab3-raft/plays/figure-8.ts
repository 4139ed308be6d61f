/** Note 12: Figure 8 of the paper. Control the network and try to lose a committed entry. */
import type { NodeId } from '#harness';
import type { Play } from '#kit';
import { matchRequests, type RaftStory } from '#kit/lab3';
import type { LogCell } from '../types.ts';
import { ONE_WAY_LATENCY, definePlay } from './define.ts';

// #region scenes
type Scene = {
  readonly name: string;
  /** The other servers stand still, and all messages to them are lost. */
  readonly awake: readonly NodeId[];
  readonly leads: NodeId;
  /** The command that the leader takes. */
  readonly takes?: string;
  /** The servers that receive entries. Entries to all others are lost. */
  readonly reaches: readonly NodeId[];
};

const SCENES: readonly Scene[] = [
  { name: 'a', awake: ['n1', 'n2'], leads: 'n1', takes: 'black', reaches: [] },
  { name: 'b', awake: ['n2', 'n3'], leads: 'n3', takes: 'white', reaches: [] },
  { name: 'c', awake: ['n1', 'n2'], leads: 'n1', reaches: ['n2'] },
  { name: 'd', awake: ['n2', 'n3'], leads: 'n3', takes: 'grey', reaches: ['n2'] },
];
// #endregion scenes

/** Time in ms for a leader to send all its entries and receive the replies. */
const REPLICATION = 60 + 4 * ONE_WAY_LATENCY;
/** Time in ms that a server has to become leader. */
const PATIENCE = 4000;

/** Favors one candidate: its rivals' clocks run slow, and their vote requests are lost. */
async function makeLeader(story: RaftStory, { leads, awake }: Scene): Promise<boolean> {
  const rivals = awake.filter((id) => id !== leads);
  const slow = rivals.map((node) => story.nemesis.beginFault({ kind: 'skew', node, rate: 0.2 }));
  const mute = story.nemesis.drop(matchRequests('RequestVote', { from: rivals }));
  const led = await story.until(() => story.isLeader(leads), PATIENCE);
  mute.lift();
  for (const one of slow) one.end();
  return led;
}

const logOf = (story: RaftStory, id: NodeId): string => {
  const log = story.world.cellsOnDisk(id)['log'] as LogCell | undefined;
  const entries = log?.entries.map(({ term, command }) => `${String(command)}/t${term}`) ?? [];
  return `${id} ${entries.length > 0 ? entries.join(' ') : '–'}`;
};

async function playScene(story: RaftStory, scene: Scene): Promise<boolean> {
  const { name, awake, leads, takes, reaches } = scene;
  const { nemesis } = story;
  const asleep = story.otherServers(...awake);
  const still = asleep.map((node) => nemesis.pause(node));
  const lost = [
    nemesis.drop({ to: asleep }),
    nemesis.drop(
      matchRequests('AppendEntries', {
        where: ({ entries }, _from, to) => entries.length > 0 && !reaches.includes(to),
      }),
    ),
  ];
  const led = await makeLeader(story, scene);
  if (led && takes !== undefined) await story.propose(leads, takes);
  if (led) await story.sleep(REPLICATION);
  const logs = story.serverIds.map((id) => logOf(story, id)).join(', ');
  story.note(`(${name}) ${leads} ${led ? 'leads' : 'does not become leader'}. On disk: ${logs}.`);
  for (const one of lost) one.lift();
  for (const one of still) one.end();
  return led;
}

async function playScenes(story: RaftStory): Promise<void> {
  story.startServers(3);
  for (const scene of SCENES) if (!(await playScene(story, scene))) return;
  await story.sleep(REPLICATION);
}

/** Shows only what matters for Figure 8: saved logs and applied commands. */
const DISKS: Play['focus'] = {
  hide: ['send', 'save', 'fault', 'pause', 'resume', 'invoke', 'return'],
};

const figure8 = definePlay({
  id: 'figure-8',
  step: 'B3',
  opening:
    'This play has four scenes, and one of the three servers is paused in each. (a) n1 ' +
    'leads and accepts the command black. (b) n3 leads and accepts white. (c) n1 leads ' +
    'again, and black reaches n2. (d) n3 leads again.',
  question:
    'The entry black is on two of three disks, and the leader knows it. If leaders append no ' +
    'entries of their own, is black committed? What can n3 do to it in (d)?',
  choices: [
    'It is committed, and n3 has to keep it',
    'It is not committed, and n3 can replace it',
    'It is committed, but n3 replaces it',
  ],
  correct: 'It is not committed, and n3 can replace it',
  isDecisive: (event) => event.type === 'note' && event.text.startsWith('(c)'),
  focus: DISKS,
  isAboutReference: true,
  answer:
    'Replicas alone do not commit black: it is from an earlier term, and n1 may count ' +
    'replicas only for entries from its current term. If n2 has nothing newer in (d), it ' +
    'votes for n3, because white has a later term than black, and n3 overwrites black. But if ' +
    "your leaders append a no-op, n1's reaches n2 in (c) and commits black with it, and n3 " +
    "can't win. Now edit SCENES in plays/figure-8.ts and try to lose an entry that was applied.",
  run: (story) => playScenes(story),
});

const figure8Misread = definePlay({
  id: 'figure-8-misread',
  step: 'B3',
  misreading: 'rl-01-counts-replicas-of-old-terms',
  // These rules would stop the run at the mistake in (c), before its consequence in (d).
  ignoredRules: ['commit-own-term', 'leader-completeness', 'apply-committed', 'commit-majority'],
  opening:
    'These are the same four scenes as in figure-8, but here a leader commits every entry ' +
    'that a majority has, even one from an earlier term.',
  question:
    'The entry black is on two of three disks, and n1 has applied it. What will n3 apply ' +
    'at index 1?',
  choices: ['Black', 'White', 'Nothing'],
  correct: 'White',
  isDecisive: (event) => event.type === 'note' && event.text.startsWith('(c)'),
  focus: DISKS,
  answer:
    'White. Two services have now diverged permanently, although each applied an entry ' +
    'that was on a majority of the servers. The client that proposed black was told that ' +
    'it had succeeded.',
  run: (story) => playScenes(story),
});

export const figure8Plays: readonly Play[] = [figure8, figure8Misread];
