/** Parts C and D: crash recovery and snapshots. */
import type { Play, TraceEvent } from '#kit';
import type { RaftStory } from '#kit/lab3';
import {
  isApplied,
  isRequest,
  isReplyReceived,
  isReplySent,
  ONE_WAY_LATENCY,
  definePlay,
  startWithLeader,
} from './define.ts';

const isProposal = ({ type }: TraceEvent): boolean => type === 'invoke';
const isOfLog = (event: TraceEvent): boolean => event.type === 'durable' && 'log' in event.cells;
const isOfSnapshot = (event: TraceEvent): boolean =>
  event.type === 'durable' && 'snapshot' in event.cells;

/** Shows client calls, saved logs and applied commands. */
const LOGS: Play['focus'] = {
  from: isProposal,
  hide: ['send', 'save', 'durable', 'fault'],
  keep: [isOfLog],
};

/** Shows saved and sent snapshots, and what the services receive. */
const SNAPSHOTS: Play['focus'] = {
  from: isProposal,
  hide: ['send', 'save', 'durable', 'fault', 'invoke', 'return'],
  keep: [isOfSnapshot, isRequest('InstallSnapshot'), isReplySent('InstallSnapshot')],
};

async function powerFailure(story: RaftStory): Promise<void> {
  const leader = await startWithLeader(story);
  await story.propose(leader, 'x1');
  await story.until(() => story.isAppliedBy('x1', 3));
  story.crash(...story.serverIds);
  await story.sleep(20);
  story.restart(...story.serverIds);
  const next = (await story.waitForLeader({ above: story.highestTerm() })) ?? leader;
  await story.sleep(3 * ONE_WAY_LATENCY);
  await story.propose(next, 'x2');
  await story.until(() => story.isAppliedBy('x2', 3), 200);
}

const secondLife = definePlay({
  id: 'second-life',
  step: 'B3',
  extraRules: ['restores-from-disk'],
  opening:
    'x1 is committed, and all three servers have applied it. Then the power fails. All three ' +
    'restart, one of them becomes leader, and a client proposes x2.',
  question: 'All three start with nothing in memory. Which index does x2 get?',
  choices: ['Index 1', 'Index 2'],
  correct: 'Index 1',
  correctIfFixed: 'Index 2',
  isDecisive: (event) => event.type === 'start' && event.life === 2,
  focus: LOGS,
  answer:
    'Your program would give x2 index 1. It has lost x1, although the client that proposed it ' +
    'was told that it had succeeded. The servers saved x1 before they crashed, but didn’t load ' +
    'their logs when they restarted. You fix that in step C1.',
  answerIfFixed:
    'Index 2, because x1 is on three disks. x1 is applied again, because each service restarts ' +
    'empty. But that happens only when x2 is committed: a new leader can commit an entry of an ' +
    'earlier term only together with an entry of its own term.',
  run: (story) => powerFailure(story),
});

const forgottenLog = definePlay({
  id: 'forgotten-log',
  step: 'C1',
  misreading: 'c1-log-is-not-loaded',
  // These rules would stop the run at the first save, before the services diverge.
  ignoredRules: [
    'restores-from-disk',
    'truncate-on-conflict',
    'candidate-log',
    'leader-completeness',
  ],
  opening:
    'x1 is committed, and all three servers have applied it. Then the power fails. When they ' +
    'restart, they load the term and the vote from their disks, but not the log. A client ' +
    'proposes x2.',
  question: 'Which index does x2 get?',
  choices: ['Index 1', 'Index 2'],
  correct: 'Index 1',
  isDecisive: (event) => event.type === 'start' && event.life === 2,
  focus: LOGS,
  answer:
    'x2 gets index 1, where x1 was. But every service had applied x1, and its client was ' +
    'told that it had succeeded. Saving the log is useless unless the server also loads ' +
    'it.',
  run: (story) => powerFailure(story),
});

const trim = definePlay({
  id: 'trim',
  step: 'D1',
  opening:
    'A client proposes x1, x2 and x3. The service takes a snapshot after every second entry.',
  question:
    'The leader has applied x2, and its service takes a snapshot. What is in the leader’s ' +
    'saved log afterward? If a follower still needs x3, what does the leader send as ' +
    'prevLogIndex and prevLogTerm?',
  choices: [
    'All three entries; it sends x2',
    'Neither x1 nor x2; it sends index 2 and term 1',
    'Neither x1 nor x2; it sends nothing',
  ],
  correct: 'Neither x1 nor x2; it sends index 2 and term 1',
  isDecisive: isApplied('x2'),
  focus: {
    from: isProposal,
    hide: ['send', 'save', 'deliver', 'invoke', 'return'],
    keep: [isRequest('AppendEntries')],
  },
  answer:
    'The snapshot covers entries 1 and 2. The log now contains the index and term of the ' +
    'last covered entry, followed by x3. So if a follower needs x3, the leader can still ' +
    'send index 2 and term 1 with it, even though entry 2 is gone. Each server compacts its ' +
    'own log independently.',
  async run(story) {
    const leader = await startWithLeader(story, { snapshotEvery: 2 });
    for (const command of ['x1', 'x2', 'x3']) await story.propose(leader, command);
    await story.until(() => story.isAppliedBy('x3', 3));
  },
});

async function leaveBehind(story: RaftStory): Promise<void> {
  const leader = await startWithLeader(story, { snapshotEvery: 2 });
  const away = story.otherServers(leader)[0] ?? 'n1';
  const pause = story.nemesis.pause(away);
  const deaf = story.nemesis.drop({ to: away });
  for (const command of ['x1', 'x2', 'x3']) await story.propose(leader, command);
  await story.until(() => story.isAppliedBy('x3', 2));
  deaf.lift();
  pause.end();
  await story.until(() => story.isAppliedBy('x3', 3), 2000);
}

const leftBehind = definePlay({
  id: 'left-behind',
  step: 'D2',
  opening:
    'One follower is paused and receives nothing while the others apply x1, x2 and x3. ' +
    'Their services take a snapshot after every second entry. Then the follower resumes.',
  question:
    'The follower needs entries starting at index 1, but the leader’s log starts at index ' +
    '3. What will the leader send?',
  choices: ['Its snapshot', 'All entries from 1 on', 'The entries from 3 on'],
  correct: 'Its snapshot',
  isDecisive: isRequest('InstallSnapshot'),
  focus: SNAPSHOTS,
  answer:
    'The leader sends its snapshot, which holds the state after entries 1 and 2. The ' +
    'follower saves the snapshot, and its service restores that state. From entry 3 on, ' +
    'the leader sends entries as usual.',
  run: (story) => leaveBehind(story),
});

const againAndAgain = definePlay({
  id: 'again-and-again',
  step: 'D2',
  misreading: 'rs-09-snapshot-again-and-again',
  opening:
    'This is the same run as left-behind, except that the leader doesn’t update nextIndex ' +
    'when a follower accepts a snapshot.',
  question:
    'The follower has saved the snapshot, and has acknowledged it. What will the leader send it ' +
    'next?',
  choices: ['Entry 3', 'The snapshot again', 'Nothing'],
  correct: 'The snapshot again',
  isDecisive: isReplyReceived('InstallSnapshot'),
  focus: SNAPSHOTS,
  answer:
    'The leader keeps resending the snapshot. Every disk is still correct, but the leader ' +
    'floods the network.',
  run: (story) => leaveBehind(story),
});

const fromASnapshot = definePlay({
  id: 'from-a-snapshot',
  step: 'D3',
  opening:
    'All three servers have applied x1, x2 and x3, and have a snapshot that covers x1 and x2. ' +
    'The power fails, and all three restart. A client proposes x4.',
  question: 'All three services start empty. Which of the four commands will each service execute?',
  choices: ['All four', 'x3 and x4', 'Only x4'],
  correct: 'x3 and x4',
  isDecisive: (event) => event.type === 'start' && event.life === 2,
  focus: SNAPSHOTS,
  answer:
    'x3 and x4. Each service first restores its snapshot. The entries x1 and x2 no longer ' +
    'exist, but the snapshot contains their effects.',
  async run(story) {
    const leader = await startWithLeader(story, { snapshotEvery: 2 });
    for (const command of ['x1', 'x2', 'x3']) await story.propose(leader, command);
    await story.until(() => story.isAppliedBy('x3', 3));
    story.crash(...story.serverIds);
    await story.sleep(20);
    story.restart(...story.serverIds);
    const next = (await story.waitForLeader({ above: story.highestTerm() })) ?? leader;
    await story.sleep(3 * ONE_WAY_LATENCY);
    await story.propose(next, 'x4');
    await story.until(() => story.isAppliedBy('x4', 3), 200);
  },
});

export const lives: readonly Play[] = [
  secondLife,
  forgottenLog,
  trim,
  leftBehind,
  againAndAgain,
  fromASnapshot,
];
