/** Plays for note 26: session guarantees and their limits. */
import type { Play } from '#kit';
import { SPREAD_TIME } from '../types.ts';
import { definePlay, isNote, letArrive } from './define.ts';
import { program, tellOnce } from './programs.ts';

const ownWrite = definePlay({
  id: 'own-write',
  step: 'C1',
  opening:
    'n1 and n2 are partitioned. Client c1 adds tea at n1 and gets a token. Then c1 switches to ' +
    'n2, and a new client, c2, also connects to n2. Messages are hidden in this timeline.',
  question: 'Both clients read the cart at n2. What do they get?',
  choices: [
    'Both get an empty cart',
    'Both get not-yet',
    'c1 gets not-yet, and c2 an empty cart',
    'c1 gets tea, and c2 an empty cart',
  ],
  correct: 'c1 gets not-yet, and c2 an empty cart',
  isDecisive: isNote('both clients'),
  answer:
    "c1's token covers a write that n2 is missing, so c1 gets not-yet. c2 hasn't seen any " +
    'writes, so an empty cart is a valid answer. Once n2 catches up, it answers c1 too.',
  async run(story) {
    story.startReplicas(2);
    const cut = story.partition(['n1'], ['n2']);
    await story.add('n1', 'cart', 'tea', 'c1');
    await story.sleep(10);
    story.note('both clients read at n2');
    await story.read('n2', 'cart', 'c1');
    await story.read('n2', 'cart', 'c2');
    cut.end();
    await story.sleep(SPREAD_TIME);
    await story.read('n2', 'cart', 'c1');
  },
});

const replyFirst = definePlay({
  id: 'reply-first',
  step: 'C2',
  program,
  opening:
    'Each replica sends a new write to the others, which show it as soon as it arrives. The link ' +
    'from n1 to n3 is slow. c1 posts "lunch?" at n1. c2 reads that at n2, and replies "yes".',
  question: 'c3 has read the reply at n3, and now reads the posts there. What does it get?',
  choices: ['The post "lunch?"', 'No post'],
  correct: 'No post',
  isDecisive: isNote('c3 looks'),
  answer:
    'No post. The reply took a faster path than the post that caused it, so c3 sees the answer ' +
    '"yes" without the question.',
  async run(story) {
    story.startReplicas(3, { program: tellOnce });
    story.nemesis.delay({ from: 'n1', to: 'n3' }, 100);
    await story.add('n1', 'posts', 'lunch?', 'c1');
    await letArrive(story);
    await story.read('n2', 'posts', 'c2');
    await story.add('n2', 'replies', 'yes', 'c2');
    await letArrive(story);
    await story.read('n3', 'replies', 'c3');
    await story.sleep(1);
    story.note('c3 looks for the post');
    await story.read('n3', 'posts', 'c3');
  },
});

const lastSeat = definePlay({
  id: 'last-seat',
  step: 'B1',
  opening:
    'A counter shows that one seat is free. Then n1 and n2 are partitioned. At each replica, a ' +
    'client reads the counter and books a seat if one is free. Messages are hidden in this ' +
    'timeline.',
  question: 'The partition heals, and both replicas have all writes. How many seats are free?',
  choices: ['1', '0', '-1'],
  correct: '-1',
  isDecisive: isNote('a client reads'),
  answer:
    '-1. Each increment is counted exactly once, and no rule is violated, but both clients have ' +
    'booked the same seat.',
  async run(story) {
    story.startReplicas(2);
    await story.increment('n1', 'seats', 1);
    await story.sleep(SPREAD_TIME);
    const cut = story.partition(['n1'], ['n2']);
    for (const replica of ['n1', 'n2'])
      if ((await story.read(replica, 'seats')) === 1) await story.increment(replica, 'seats', -1);
    cut.end();
    await story.sleep(SPREAD_TIME);
    story.note('a client reads at n1');
    await story.read('n1', 'seats');
  },
});

export const sessions: readonly Play[] = [ownWrite, replyFirst, lastSeat];
