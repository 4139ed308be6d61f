/** Part B: log replication. */
import type { Play } from '#kit';
import { matchRequests } from '#kit/lab3';
import {
  isReplySent,
  isRequest,
  isApplied,
  ONE_WAY_LATENCY,
  definePlay,
  startWithLeader,
} from './define.ts';

const firstCommand = definePlay({
  id: 'first-command',
  step: 'B3',
  opening: 'One of three servers is the leader. A client proposes x1 to it and gets index 1.',
  question:
    'x1 is on three disks. Which server applies it first, and what do the other two have to wait ' +
    'for?',
  choices: [
    'The leader; the others wait for its next message',
    'A follower; the leader waits for its answer',
    'All three, at the same moment',
  ],
  correct: 'The leader; the others wait for its next message',
  isDecisive: isApplied(),
  focus: { hide: ['save', 'deliver'] },
  answer:
    'The leader, as soon as the first follower has replied: then x1 is on two of three disks. ' +
    'The followers have x1, but do not know that it is committed. They learn that from the next ' +
    'message of the leader, which says "commit 1".',
  async run(story) {
    const leader = await startWithLeader(story);
    await story.propose(leader, 'x1');
    await story.until(() => story.isAppliedBy('x1', 3));
  },
});

const oldTail = definePlay({
  id: 'old-tail',
  step: 'B3',
  opening:
    'A leader accepts x1 and x2, but no other server receives them. Then it is paused, ' +
    'and all messages to it are lost. The other two elect a new leader, which appends y1 ' +
    'at index 1.',
  question: 'The old leader resumes with x1 and x2 in its log. What will happen to those entries?',
  choices: ['Both are removed', 'Both stay: they were there first', 'x1 stays, and x2 is removed'],
  correct: 'Both are removed',
  isDecisive: (event) => event.type === 'resume',
  focus: {
    from: ({ type }) => type === 'invoke',
    hide: ['send', 'save'],
    keep: [isRequest('AppendEntries', ({ term, entries }) => term > 1 && entries.length > 0)],
  },
  answer:
    'Both are removed, and y1 replaces x1. No server has applied x1 or x2, and no client ' +
    'was told that they were committed. The index and term that propose returns say where ' +
    'an entry was appended, not that it will stay there. Note that the longer log lost.',
  async run(story) {
    const leader = await startWithLeader(story);
    const mute = story.nemesis.drop(matchRequests('AppendEntries', { from: leader }));
    for (const command of ['x1', 'x2']) await story.propose(leader, command);
    const pause = story.nemesis.pause(leader);
    const deaf = story.nemesis.drop({ to: leader });
    const next = (await story.waitForLeader({ above: story.highestTerm() })) ?? leader;
    await story.propose(next, 'y1');
    await story.until(() => story.isAppliedBy('y1', 1));
    mute.lift();
    deaf.lift();
    pause.end();
    await story.until(() => story.isAppliedBy('y1', 3));
  },
});

const longerWins = definePlay({
  id: 'longer-wins',
  step: 'B3',
  misreading: 're-04-longer-will-do',
  // These rules would stop the run at the vote, before the services diverge.
  ignoredRules: ['up-to-date', 'grants-vote', 'leader-completeness'],
  opening:
    'As in old-tail, only the first leader has x1 and x2. The second leader accepts y1, ' +
    'and both it and the third server apply y1. Now the second leader is paused, and the ' +
    'first one resumes. In this program, a server votes for a longer log even if its last ' +
    'term is older.',
  question:
    'Two servers are running. One has x1 and x2, and the other has y1. If the server with ' +
    'x1 and x2 starts the next election, which of them becomes leader?',
  choices: ['The server with x1 and x2', 'The server with y1', 'Neither'],
  correct: 'The server with x1 and x2',
  isDecisive: (event) => event.type === 'resume',
  focus: {
    from: ({ type }) => type === 'invoke',
    hide: ['send', 'save', 'fault', 'invoke', 'return'],
    keep: [isRequest('RequestVote', ({ lastLogIndex }) => lastLogIndex > 0)],
  },
  answer:
    'The server with x1 and x2: its log is longer, so the other server votes for it. But ' +
    'this new leader lacks a committed entry, and overwrites that entry in the other ' +
    'logs. If the servers first compared the terms of their last entries, only the server ' +
    'with y1 could win.',
  async run(story) {
    const first = await startWithLeader(story);
    const mute = story.nemesis.drop(matchRequests('AppendEntries', { from: first }));
    for (const command of ['x1', 'x2']) await story.propose(first, command);
    const pause = story.nemesis.pause(first);
    const deaf = story.nemesis.drop({ to: first });
    const second = (await story.waitForLeader({ above: story.highestTerm() })) ?? first;
    await story.propose(second, 'y1');
    await story.until(() => story.otherServers(first).every((id) => story.isApplied('y1', [id])));
    story.nemesis.pause(second);
    story.nemesis.drop({ to: second });
    mute.lift();
    deaf.lift();
    pause.end();
    const awake = story.otherServers(second);
    const third =
      (await story.waitForLeader({ above: story.highestTerm(), among: awake })) ?? first;
    await story.sleep(3 * ONE_WAY_LATENCY);
    await story.propose(third, 'z1');
    await story.sleep(60);
  },
});

const longTail = definePlay({
  id: 'long-tail',
  step: 'B4',
  opening:
    'The leader of term 1 accepts x1 to x4, which no other server receives, and is ' +
    'paused. The leader of term 2 accepts y1 to y4, sends them to the third server, and ' +
    'crashes. The first leader resumes, and the third server becomes leader.',
  question:
    'The new leader has y1 to y4, and the old leader has x1 to x4. How many requests will the ' +
    'new leader need to find out where the two logs agree?',
  choices: ['One', 'Two', 'Five'],
  correct: 'Two',
  isAboutReference: true,
  isDecisive: isReplySent('AppendEntries', ({ success, term }) => !success && term > 2),
  focus: {
    from: ({ type }) => type === 'invoke',
    hide: ['send', 'save', 'invoke', 'return', 'probe'],
    keep: [
      isRequest('AppendEntries', ({ term }) => term > 2),
      isReplySent('AppendEntries', ({ term }) => term > 2),
    ],
  },
  answer:
    'The reference solution needs two. The rejection says that the follower’s entry at ' +
    'index 4 has term 1, and that this term starts at index 1. The leader has no entry ' +
    'from term 1, so it continues from index 1. A leader that backs up one entry per ' +
    'rejection would need five requests here, and a thousand for a thousand conflicting ' +
    'entries.',
  async run(story) {
    const first = await startWithLeader(story);
    const mute = story.nemesis.drop(matchRequests('AppendEntries', { from: first }));
    for (const command of ['x1', 'x2', 'x3', 'x4']) await story.propose(first, command);
    const pause = story.nemesis.pause(first);
    const deaf = story.nemesis.drop({ to: first });
    mute.lift();
    const second = (await story.waitForLeader({ above: story.highestTerm() })) ?? first;
    await story.sleep(2 * ONE_WAY_LATENCY + 1);
    for (const command of ['y1', 'y2', 'y3', 'y4']) await story.propose(second, command);
    await story.until(() => story.isAppliedBy('y4', 1));
    story.crash(second);
    deaf.lift();
    pause.end();
    const third = story.otherServers(first, second);
    await story.waitForLeader({ above: story.highestTerm(), among: third });
    await story.sleep(8 * ONE_WAY_LATENCY);
  },
});

const lastServer = definePlay({
  id: 'last-server',
  step: 'B3',
  opening:
    'One of three servers leads. Both of its followers crash. A client proposes x1 to the ' +
    'leader. 100 ms later, one follower restarts, and then the other.',
  question: 'Only one of three servers is up when x1 is proposed. What happens to x1?',
  choices: ['The leader applies it immediately', 'It waits for a second server', 'It is lost'],
  correct: 'It waits for a second server',
  isDecisive: (event) => event.type === 'start' && event.life > 1,
  focus: { from: ({ type }) => type === 'crash', hide: ['save', 'deliver'] },
  answer:
    'It waits. One of three is not a majority, so x1 is not committed, however long the leader ' +
    'waits. As soon as a second server acknowledges x1, the leader applies it.',
  async run(story) {
    const leader = await startWithLeader(story);
    const down = story.otherServers(leader);
    story.crash(...down);
    await story.propose(leader, 'x1');
    for (const id of down) {
      await story.sleep(100);
      story.restart(id);
    }
    await story.sleep(30);
  },
});

export const logs: readonly Play[] = [firstCommand, oldTail, longerWins, longTail, lastServer];
