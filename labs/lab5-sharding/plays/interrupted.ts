/** Note 19: a migration that stops halfway, and a duplicate request that arrives much later. */
import type { Play } from '#kit';
import { matchSteps } from '#kit/lab5';
import {
  definePlay,
  freezeShard,
  isNote,
  isStepReceived,
  moveShard,
  runNode,
  startGroups,
} from './define.ts';

/** Shows only messages, starting when the first client starts. */
const MESSAGES = {
  from: (event) => event.type === 'start' && event.node === 'c1',
  hide: ['start', 'save', 'durable', 'fault', 'invoke', 'return', 'probe'],
} as const satisfies Play['focus'];

const halfWay = definePlay({
  id: 'half-way',
  step: 'C1',
  opening:
    'g1 owns shard 0, where key a holds v1. k1 starts moving the shard to g2, but crashes after ' +
    "the freeze. Both groups now reject c1's requests.",
  question:
    "k1's copy of the shard was only in memory, and was lost in the crash. A second controller, " +
    'k2, restarts the migration. What should g1 reply to the repeated freeze?',
  choices: ['The same state again', '"wrong-group"', 'An error: already frozen'],
  correct: 'The same state again',
  isDecisive: isStepReceived('FreezeShard', 'k2'),
  focus: MESSAGES,
  answer:
    "g1 returns the shard's state again. A group keeps a frozen shard until the new owner has " +
    'installed it, so any controller can finish the migration without knowing how far k1 got.',
  async run(story) {
    const move = { shard: 0, num: 2 };
    await startGroups(story);
    await story.askPut('c1', 'g1');
    await runNode(story, 'k1', async (env) => void (await freezeShard(env, 'g1', move)));
    story.crash('k1');
    await Promise.all([story.askGet('c1', 'g1'), story.askGet('c1', 'g2')]);
    await runNode(story, 'k2', (env) => moveShard(env, 'g1', 'g2', move));
    await story.askGet('c1', 'g2');
  },
});

const oldFriend = definePlay({
  id: 'old-friend',
  step: 'C1',
  opening:
    'Configuration 2 moves shard 0 from g1 to g2, and configuration 3 moves it back. In between, ' +
    'c1 replaces v1 with v2. A copy of the first install is still delayed in the network.',
  question:
    'The delayed install tells g2 to serve shard 0, with v1 in key a. g2 has deleted all of that ' +
    "shard's data. How can g2 tell that it must ignore the request?",
  choices: [
    'It remembers the last configuration number',
    'It compares the request with its own data',
    'It asks g1',
  ],
  correct: 'It remembers the last configuration number',
  isDecisive: isNote('A copy'),
  focus: {
    ...MESSAGES,
    hide: [...MESSAGES.hide, 'deliver'],
    keep: [isStepReceived('InstallShard', 'k1')],
  },
  answer:
    'g2 still remembers that configuration 3 was the last to move the shard. The delayed install ' +
    'is for configuration 2, so g2 changes nothing. It replies "ok", because that install was ' +
    'completed long ago.',
  async run(story) {
    await startGroups(story);
    await story.askPut('c1', 'g1');
    const copy = story.nemesis.holdCopy(matchSteps('InstallShard'));
    await runNode(story, 'k1', async (env) => {
      await moveShard(env, 'g1', 'g2', { shard: 0, num: 2 });
    });
    copy.lift();
    await story.askPut('c1', 'g2');
    await runNode(story, 'k2', (env) => moveShard(env, 'g2', 'g1', { shard: 0, num: 3 }));
    story.note('A copy of the first install arrives.');
    copy.release();
    await story.sleep(10);
    await Promise.all([story.askGet('c1', 'g2'), story.askGet('c1', 'g1')]);
  },
});

export const interrupted: readonly Play[] = [halfWay, oldFriend];
