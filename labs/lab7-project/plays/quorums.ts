/** Note 27: a register on three servers. */
import type { Play } from '#kit';
import { callWithout, definePlay, DETAILS, isNote, isSendOf, waitFor } from './define.ts';
import { startSloppy } from './sloppy.ts';

const twoMajorities = definePlay({
  id: 'two-majorities',
  step: 'A4',
  opening:
    'Each call contacts all three servers and continues when two have replied. A server needs ' +
    'no message to contact itself. A client puts "tea" at n1, and n3 misses the put. Then n1 ' +
    'dies.',
  question: 'The writer is dead, and n3 never received the put. What does a get at n3 return?',
  choices: ['null', 'tea', 'It gets no answer'],
  correct: 'tea',
  isDecisive: isNote('a client reads'),
  answer: '"tea". The put reached n1 and n2, and the get queried n2 and n3, so they overlap in n2.',
  async run(story) {
    await story.startServers('register', 3);
    await callWithout(story, 'n3', () => story.put('n1', 'x', 'tea'));
    story.kill('n1');
    story.note('a client reads at n3');
    await callWithout(story, 'n1', () => story.get('n3', 'x'));
  },
});

const smallQuorums = definePlay({
  id: 'small-quorums',
  step: 'A5',
  misreading: 'quorums-do-not-overlap',
  opening:
    'To make reads faster, a query waits for only one of three servers: R = 1, W = 2. A client ' +
    'puts "tea" at n1, and n3 misses it. After that, no message is lost.',
  question: 'The put is done, and all servers are up. What does a get at n3 return?',
  choices: ['tea', 'It gets no answer', 'null'],
  correct: 'null',
  isDecisive: isNote('a client reads'),
  answer: "null. The first server to reply is n3 itself, which didn't receive the put.",
  focus: { hide: [...DETAILS, 'send'] },
  async run(story) {
    await story.startServers('register', 3);
    await callWithout(story, 'n3', () => story.put('n1', 'x', 'tea'));
    story.note('a client reads at n3');
    await waitFor(story, story.get('n3', 'x'));
  },
});

const clockTags = definePlay({
  id: 'clock-tags',
  step: 'A7',
  misreading: 'time-from-clock',
  opening:
    "Each put takes its timestamp from its server's clock, and n2's clock is behind. A client " +
    'puts "old" at n1. Afterward, a client puts "new" at n2. No messages are lost.',
  question: 'All servers have acknowledged both puts. What does a get return?',
  choices: ['old', 'new', 'null'],
  correct: 'old',
  isDecisive: isNote('a client reads'),
  answer: '"old". The later put has the lower timestamp, so every server kept its existing value.',
  focus: { hide: [...DETAILS, 'durable', 'send'], keep: [isSendOf('Store', 'n3')] },
  async run(story) {
    await story.startServers('register', 3);
    story.nemesis.beginFault({ kind: 'skew', node: 'n2', rate: 0.5 }, { for: 800 });
    await story.sleep(895);
    await waitFor(story, story.put('n1', 'x', 'old'));
    await waitFor(story, story.put('n2', 'x', 'new'));
    story.note('a client reads at n2');
    await waitFor(story, story.get('n2', 'x'));
  },
});

const writeBack = definePlay({
  id: 'write-back',
  step: 'A2',
  misreading: 'no-write-back',
  opening:
    'A get asks a majority, and returns the newest copy immediately. A put of "tea" reaches only ' +
    'n1 itself. A get at n2 hears from n1. Then n1 dies.',
  question: 'One get has returned "tea". What does the next get, at n3, return?',
  choices: ['tea', 'null', 'It gets no answer'],
  correct: 'null',
  isDecisive: isNote('a client reads'),
  answer:
    'null. Both gets queried a majority, but "tea" was never stored on a majority. The first ' +
    'get returned the value without writing it back.',
  focus: { hide: [...DETAILS, 'send'], keep: [(event) => event.type === 'send' && event.at >= 15] },
  async run(story) {
    await story.startServers('register', 3);
    story.nemesis.drop({ from: 'n1', method: 'Store' });
    void story.put('n1', 'x', 'tea');
    await story.sleep(20);
    await callWithout(story, 'n3', () => story.get('n2', 'x'));
    story.kill('n1');
    story.note('a client reads at n3');
    await callWithout(story, 'n1', () => story.get('n3', 'x'));
  },
});

const forgottenWrite = definePlay({
  id: 'forgotten-write',
  step: 'A6',
  misreading: 'copies-in-memory',
  opening:
    'The servers keep their copies only in memory. A put of "tea" reaches n1 and n2. Then n2 ' +
    'restarts. A get at n3 hears from n2, but not from n1.',
  question: "n2 is in both the put's majority and the get's majority. What does the get return?",
  choices: ['null', 'tea', 'It gets no answer'],
  correct: 'null',
  isDecisive: isNote('a client reads'),
  answer: 'null. The two majorities overlap in n2, but n2 lost the write that it acknowledged.',
  focus: { hide: DETAILS, skip: [{ after: isSendOf('Query'), before: isSendOf('Store') }] },
  async run(story) {
    await story.startServers('register', 3);
    await callWithout(story, 'n3', () => story.put('n1', 'x', 'tea'));
    await story.restart('n2');
    story.note('a client reads at n3');
    await callWithout(story, 'n1', () => story.get('n3', 'x'));
  },
});

const sloppyQuorum = definePlay({
  id: 'sloppy-quorum',
  step: 'A5',
  program: 'the program of plays/sloppy.ts',
  ignoredRules: ['linearizable'],
  opening:
    "The key is stored on n1, n2 and n3, with R = W = 2. If one of them doesn't reply, n4 " +
    'stands in. A partition separates n1 and n4 from n2 and n3. A client puts "tea" at n1.',
  question: 'The put is done, and R + W > N. What does a get at n2 return?',
  choices: ['tea', 'It gets no answer', 'null'],
  correct: 'null',
  isDecisive: isNote('a client reads'),
  answer:
    "null, which isn't linearizable. The put used n1 and n4, while the get used n2 and n3. " +
    'After the partition heals, n4 hands off the value, and the next get sees it.',
  async run(story) {
    await story.startServers('register', 4, { program: startSloppy });
    const groups = [
      ['n1', 'n4'],
      ['n2', 'n3'],
    ] as const;
    const partition = story.nemesis.beginFault({ kind: 'halves', groups });
    await waitFor(story, story.put('n1', 'x', 'tea'));
    story.note('a client reads at n2');
    await waitFor(story, story.get('n2', 'x'));
    partition.end();
    await story.sleep(150);
    await waitFor(story, story.get('n2', 'x'));
  },
});

const lostUpdate = definePlay({
  id: 'lost-update',
  step: 'A4',
  opening:
    'Two clients use a correct register as a lock. Each reads the key "owner", and puts its own ' +
    'name there if it finds null. They begin at the same time, and nothing fails.',
  question: 'How many of the two clients will believe that they have the lock?',
  choices: ['None', 'One', 'Both'],
  correct: 'Both',
  isDecisive: ({ type }) => type === 'return',
  answer:
    'Both, and no rule is violated, because each individual call is linearizable. Nothing ' +
    'prevents the other client from running between a get and the put that follows it.',
  focus: { hide: [...DETAILS, 'durable', 'send'] },
  async run(story) {
    await story.startServers('register', 3);
    async function takeLock(server: string, name: string): Promise<void> {
      if ((await story.get(server, 'owner')) === null) await story.put(server, 'owner', name);
    }
    await waitFor(story, Promise.all([takeLock('n1', 'ann'), takeLock('n3', 'bob')]));
    await waitFor(story, story.get('n2', 'owner'));
  },
});

export const quorums: readonly Play[] = [
  twoMajorities,
  smallQuorums,
  clockTags,
  writeBack,
  forgottenWrite,
  sloppyQuorum,
  lostUpdate,
];
