/**
 * Followers with one mistake each, and a leader that sends a fixed list of messages. None is a
 * complete Raft, so only the rules that a play lists are checked.
 */
import type { Millis } from '#harness';
import type { Play } from '#kit';
import { matchRequests, type RaftStory } from '#kit/lab3';
import type { Entry, Index, LogCell, RaftEnv } from '../types.ts';
import { ONE_WAY_LATENCY, definePlay, startProgram } from './define.ts';

const program = 'the program of plays/followers.ts';

/** ms. */
const GATHERING = 3;

const entry = (command: string): Entry => ({ term: 1, command });
const logOf = (entries: readonly Entry[]): LogCell => ({
  lastIncludedIndex: 0,
  lastIncludedTerm: 0,
  entries,
});

// #region cutting
/** Keeps the log up to `prevLogIndex`, and replaces everything after it with the new entries. */
function cuttingFollower(env: RaftEnv): void {
  let mine: readonly Entry[] = [];
  env.rpc.handle('AppendEntries', ({ term, prevLogIndex, entries }) => {
    if (prevLogIndex > mine.length) return { term, success: false };
    mine = [...mine.slice(0, prevLogIndex), ...entries];
    env.disk.save({ log: logOf(mine) });
    return { term, success: true };
  });
}
// #endregion cutting

// #region early
/** Replies immediately, and saves a little later. */
function earlyFollower(env: RaftEnv): void {
  let mine = env.disk.load('log')?.entries ?? [];
  env.trace(`I have ${mine.length}`);
  env.rpc.handle('AppendEntries', ({ term, prevLogIndex, entries }) => {
    if (prevLogIndex > mine.length) return { term, success: false };
    mine = [...mine.slice(0, prevLogIndex), ...entries];
    env.spawn('save', async () => {
      await env.sleep(GATHERING);
      env.disk.save({ log: logOf(mine) });
    });
    return { term, success: true };
  });
}
// #endregion early

/** Sends all its entries, and sends them all again when it has one more. */
function leaderProgram(env: RaftEnv, commands: readonly string[], pause: Millis): void {
  env.spawn('replicate', async () => {
    env.disk.save({ currentTerm: 1, log: logOf(commands.map(entry)) });
    for (const count of commands.keys()) {
      const entries = commands.slice(0, count + 1).map(entry);
      const head = { term: 1, leaderId: env.id, prevLogIndex: 0, prevLogTerm: 0 };
      env.spawn('AppendEntries', async () => {
        const reply = await env.rpc.call('n2', 'AppendEntries', {
          ...head,
          entries,
          leaderCommit: 0,
        });
        if (reply?.success) env.trace(`n2 has ${count + 1}`);
      });
      await env.sleep(pause);
    }
  });
}

function startPair(
  story: RaftStory,
  follower: (env: RaftEnv) => void,
  commands: readonly string[],
): void {
  startProgram(story, 'n1', (env) => leaderProgram(env, commands, 10));
  startProgram(story, 'n2', follower);
}

const matchAppendOf = (count: Index) =>
  matchRequests('AppendEntries', {
    where: ({ entries }) => entries.length === count,
  });

const lateAppend = definePlay({
  id: 'late-append',
  step: 'A1',
  extraRules: ['truncate-on-conflict'],
  program,
  opening:
    'The leader, n1, sends x1, and then x1 and x2 together. The first message arrives ' +
    'after the second. n2 keeps its log up to prevLogIndex, and replaces everything after ' +
    'that with the new entries.',
  question: 'n2 has acknowledged two entries. What will its log contain after the late message?',
  choices: ['One entry is left', 'Two entries are left', 'It becomes empty'],
  correct: 'One entry is left',
  isDecisive: (event) =>
    event.type === 'deliver' &&
    matchAppendOf(1).where?.(event.message, event.from, event.node) === true,
  answer:
    'One entry is left. But n2 had acknowledged x2, so n1 may have committed it and told ' +
    'a client. The late message only says that x1 is the first entry, which n2 already ' +
    'knew. It doesn’t say that x2 should be removed.',
  async run(story) {
    startPair(story, cuttingFollower, ['x1', 'x2']);
    story.nemesis.delay(matchAppendOf(1), 4 * ONE_WAY_LATENCY);
    await story.sleep(60);
  },
});

const tooEarly = definePlay({
  id: 'too-early',
  step: 'A1',
  program,
  opening:
    'The leader, n1, sends x1. n2 replies immediately and plans to save 3 ms later, but ' +
    'crashes after 2 ms.',
  question: 'n2 restarts. Does n1 count n2 as a server that has x1? Is x1 in n2’s log?',
  choices: [
    'n1 counts n2, and x1 is there',
    'n1 counts n2, but x1 is not there',
    'n1 does not count n2',
  ],
  correct: 'n1 counts n2, but x1 is not there',
  isDecisive: (event) => event.type === 'start' && event.life === 2,
  answer:
    'n1 counts n2, which makes two of three, so n1 believes that x1 is committed. But ' +
    'n2’s disk is empty. If n1 fails now, n2 and n3 elect a leader that doesn’t have x1.',
  async run(story) {
    startPair(story, earlyFollower, ['x1']);
    story.nemesis.beginFaultWhen(
      { event: 'send', node: 'n2', nth: 1, after: 2 },
      { kind: 'crash', node: 'n2' },
      20,
    );
    await story.sleep(60);
  },
});

export const followers: readonly Play[] = [lateAppend, tooEarly];
