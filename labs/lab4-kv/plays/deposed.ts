/** Notes 17 and 18: a leader that has been deposed, and does not know it. */
import type { Play, TraceEvent } from '#kit';
import { parseReply } from '#kit/lab3';
import type { KvStory } from '#kit/lab4';
import {
  ONE_WAY_LATENCY,
  definePlay,
  isNote,
  isReplySent,
  isRequestReceived,
  pauseLeader,
  startWithLeader,
} from './define.ts';

/** Shows client calls and applied commands, but not Raft's messages and disk writes. */
const CALLS_AND_STORES: Play['focus'] = {
  from: ({ type }) => type === 'invoke',
  hide: ['send', 'save', 'durable', 'fault'],
};

/** Matches a server rejecting a leader's entries. */
function isRefusal(event: TraceEvent): boolean {
  const reply = event.type === 'send' ? parseReply(event.message) : undefined;
  return reply?.method === 'AppendEntries' && !reply.reply.success;
}

/** c1 asks the old leader for a value that c2 has overwritten at the new leader. */
async function readFromDeposed(story: KvStory): Promise<void> {
  const leader = await startWithLeader(story, ['c1', 'c2']);
  await story.askPut('c1', leader);
  const { successor, resume } = await pauseLeader(story, leader);
  await story.askPut('c2', successor);
  const read = story.askGet('c1', leader);
  await story.sleep(ONE_WAY_LATENCY - 1);
  resume();
  await read;
}

const staleRead = definePlay({
  id: 'stale-read',
  step: 'A3',
  misreading: 'a3-everybody-reads-its-copy',
  opening:
    'One of three servers leads, and x holds v1. Then the leader is paused for a while. The ' +
    'others elect a new leader, and c2 asks the new leader to put v2. In this program, a server ' +
    'answers a read from its own copy, without the log.',
  question:
    "c2's put of v2 has been acknowledged. Now the old leader wakes up, and c1 asks it for the " +
    'value of x. What will the old leader answer?',
  choices: ['v1', 'v2', '"unknown"'],
  correct: 'v1',
  isDecisive: isRequestReceived(({ op }) => op === 'get'),
  focus: { ...CALLS_AND_STORES, keep: [isReplySent()] },
  answer:
    'It answers "found v1", because its own copy still holds v1. But c1 asked after c2 had been ' +
    'told that v2 is written. A store with a single copy would have answered v2.',
  run: (story) => readFromDeposed(story),
});

const deposedReader = definePlay({
  id: 'deposed-reader',
  step: 'A3',
  opening:
    'One of three servers leads, and x holds v1. Then the leader is paused for a while. The ' +
    'others elect a new leader, and c2 asks the new leader to put v2. In this program, a read ' +
    'goes through the log, like a write.',
  question:
    'The old leader wakes up, and c1 asks it what x holds. The old leader believes that it still ' +
    'leads, and its own copy holds v1. What will it answer?',
  choices: ['v1', 'v2', '"unknown"'],
  correct: '"unknown"',
  isDecisive: isRequestReceived(({ op }) => op === 'get'),
  focus: { ...CALLS_AND_STORES, keep: [isRefusal] },
  answer:
    'The old leader answers "unknown". It appends the read to its log, but the other servers ' +
    'reject the entry, so it learns that it was deposed. "unknown" gives c1 no value, but it ' +
    "isn't wrong, and c1 can retry at another server.",
  run: (story) => readFromDeposed(story),
});

const onePlaceTwoLeaders = definePlay({
  id: 'one-place-two-leaders',
  step: 'A3',
  opening:
    'x holds v1, from entry 1 of the log. c1 asks the leader to append v2, and the leader puts ' +
    'this command into its log at index 2. But its messages are lost, and then it is paused. The ' +
    'others elect a new leader, and c2 asks the new leader to append v3. That command gets index ' +
    '2, too.',
  question:
    'The old leader wakes up. c1 still waits for its answer, and soon the old leader applies an ' +
    'entry at index 2. What will it answer c1?',
  choices: ['That v2 is appended', 'That v3 is appended', '"unknown"'],
  correct: '"unknown"',
  isDecisive: isNote('The old leader'),
  focus: {
    ...CALLS_AND_STORES,
    keep: [(event) => event.type === 'durable' && 'log' in event.cells],
  },
  answer:
    'The old leader answers "unknown". The entry at index 2 is c2\'s command. c1\'s command was ' +
    "only in the old leader's log, where it has been overwritten.",
  async run(story) {
    const leader = await startWithLeader(story, ['c1', 'c2']);
    await story.askAppend('c1', leader);
    const mute = story.nemesis.drop({ from: leader, to: story.otherServers(leader) });
    const append = story.askAppend('c1', leader, 2000);
    await story.sleep(2 * ONE_WAY_LATENCY);
    const { successor, resume } = await pauseLeader(story, leader);
    mute.lift();
    await story.askAppend('c2', successor);
    story.note('The old leader wakes up.');
    resume();
    await append;
    await story.until(() => story.lastApplied(leader) >= 2, 200);
  },
});

export const deposed: readonly Play[] = [staleRead, deposedReader, onePlaceTwoLeaders];
