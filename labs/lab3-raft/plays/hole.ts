/** Note 15: a server that only compacts its log, in the wrong order. */
import type { Play } from '#kit';
import type { Entry, RaftEnv } from '../types.ts';
import { definePlay, startProgram } from './define.ts';

const entries: readonly Entry[] = ['x1', 'x2', 'x3'].map((command) => ({ term: 1, command }));
const whole = { lastIncludedIndex: 0, lastIncludedTerm: 0, entries };

// #region hole
/** Saves the shorter log first, and then the snapshot that replaces the removed entries. */
function trimmer(env: RaftEnv): void {
  const log = env.disk.load('log') ?? whole;
  const snapshot = env.disk.load('snapshot');
  env.trace(`snapshot up to ${snapshot?.lastIncludedIndex ?? 0}`);
  env.trace(`log from ${log.lastIncludedIndex + 1}`);
  env.spawn('trim', async () => {
    await env.sleep(10);
    const upTo2 = { lastIncludedIndex: 2, lastIncludedTerm: 1 };
    env.disk.save({ log: { ...upTo2, entries: log.entries.slice(2) } });
    env.disk.save({ snapshot: { ...upTo2, data: 'the state after x1 and x2' } });
  });
}
// #endregion hole

const hole = definePlay({
  id: 'hole',
  step: 'A1',
  program: 'the program of plays/hole.ts',
  opening:
    'n1 has x1, x2 and x3 in its log, and a snapshot of the state after x2. It saves the ' +
    'trimmed log first and the snapshot second, and crashes between the two saves.',
  question: 'What will n1 find on its disk when it restarts?',
  choices: ['x3, and no snapshot', 'All three entries', 'The snapshot, and x3'],
  correct: 'x3, and no snapshot',
  isDecisive: (event) => event.type === 'start' && event.life === 2,
  answer:
    'n1 finds a log that starts with x3, and no snapshot. x1 and x2 are lost, along with ' +
    'their effects. If n1 had saved the snapshot first, it would find a snapshot and an ' +
    'untrimmed log, which it could repair by itself.',
  async run(story) {
    startProgram(story, 'n1', trimmer);
    story.nemesis.crashAtEndOfSave('n1', 10);
    await story.sleep(25);
  },
});

export const holes: readonly Play[] = [hole];
