/** Note 29: one server orders the calls, and the others keep copies. */
import type { Play } from '#kit';
import { startChain } from './chain.ts';
import { definePlay, DETAILS, isNote, isSendOf, waitFor } from './define.ts';
import { startLocking } from './lock.ts';
import { createPrimaryBackup } from './views.ts';

const failover = definePlay({
  id: 'failover',
  step: 'C3',
  program: 'the program of plays/views.ts',
  opening:
    'In view 1, n1 is the primary, n2 the backup, and n3 a spare. They ping the view service, ' +
    'n4. A client puts "tea", and then n1 dies.',
  question: 'n4 has made n2 the primary, and n3 its backup. What does n2 send first?',
  choices: ['A request for votes', 'Its whole state', 'A query to n1'],
  correct: 'Its whole state',
  isDecisive: isSendOf('Transfer'),
  answer:
    "n2 sends its whole state, because n3 has no data yet. n2 doesn't need to query any server: " +
    'as the backup, it received every put before the put was acknowledged.',
  focus: { hide: [...DETAILS, isSendOf('Ping')] },
  async run(story) {
    await story.startServers('register', 4, {
      program: createPrimaryBackup({ readsAlone: false }),
    });
    await waitFor(story, story.put('n1', 'x', 'tea'));
    story.kill('n1');
    await story.sleep(200);
    await waitFor(story, story.get('n2', 'x'));
  },
});

const splitBrain = definePlay({
  id: 'split-brain',
  step: 'C5',
  program: 'the program of plays/views.ts',
  opening:
    'The primary forwards each put to its backup, but answers gets locally. n1 is the primary, ' +
    'and is partitioned after a put of "old". The view service, n4, replaces it. A client then ' +
    'puts "new".',
  question: 'Another client can still reach n1. What does its get return?',
  choices: ['old', 'new', 'It gets no answer'],
  correct: 'old',
  isDecisive: isNote('a client reads'),
  answer:
    'The get returns "old". n1 hasn\'t heard of view 2, so n1 and n2 both act as the primary.',
  focus: { hide: [...DETAILS, isSendOf('Ping')] },
  async run(story) {
    await story.startServers('register', 4, { program: createPrimaryBackup({ readsAlone: true }) });
    await waitFor(story, story.put('n1', 'x', 'old'));
    story.nemesis.isolate('n1');
    await story.sleep(200);
    await waitFor(story, story.put('n2', 'x', 'new'));
    story.note('a client reads at n1');
    await waitFor(story, story.get('n1', 'x'));
  },
});

const fencing = definePlay({
  id: 'fencing',
  step: 'C7',
  program: 'the program of plays/lock.ts',
  opening:
    'n3 grants a lock for 100 ms at a time, and n4 stores a value. For a cas, a server takes ' +
    'the lock, reads and writes. n1 is paused after its read. Its lease expires, and n2 gets ' +
    'the lock.',
  question: 'n1 resumes without noticing the pause. Which server stops its write?',
  choices: ['n1 itself', 'n3, the lock service', 'n4, the storage'],
  correct: 'n4, the storage',
  isDecisive: isNote('the pause ends'),
  answer:
    'n4 has seen fencing token 2, so it rejects token 1. n1 has to acquire the lock again, and ' +
    'then finds that the seat is taken.',
  async run(story) {
    await story.startServers('store', 4, { program: startLocking });
    const late = story.cas('n1', 'seat', null, 'ann');
    await story.sleep(17);
    const pause = story.nemesis.pause('n1');
    await story.sleep(100);
    await waitFor(story, story.cas('n2', 'seat', null, 'bob'));
    story.note('the pause ends');
    pause.end();
    await waitFor(story, late);
  },
});

const chain = definePlay({
  id: 'chain',
  step: 'C1',
  program: 'the program of plays/chain.ts',
  opening:
    'n1 is the head of a chain, and n3 is its tail. A put of "tea" has reached n1 and n2, but ' +
    'the message to n3 is slow.',
  question: 'Two of three servers have "tea". What does a get at n1 return?',
  choices: ['tea', 'null', 'It waits for the put'],
  correct: 'null',
  isDecisive: isNote('a client reads'),
  answer:
    'The tail returns null, which is correct because the put is still pending. The put takes ' +
    'effect when it reaches the tail, and every later get sees it.',
  async run(story) {
    await story.startServers('register', 3, { program: startChain });
    story.nemesis.delay({ from: 'n2', to: 'n3' }, 30);
    const put = story.put('n1', 'x', 'tea');
    await story.sleep(10);
    story.note('a client reads at n1');
    await waitFor(story, story.get('n1', 'x'));
    await waitFor(story, put);
    await waitFor(story, story.get('n1', 'x'));
  },
});

export const backups: readonly Play[] = [failover, splitBrain, fencing, chain];
