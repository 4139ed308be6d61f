/** Plays for note 25: how a write reaches the other replicas, and what can go wrong. */
import type { Play } from '#kit';
import { SPREAD_TIME } from '../types.ts';
import { definePlay, isNote, letArrive } from './define.ts';
import { program, repeatOwn, saveOwn, tellOnce, trustHighest } from './programs.ts';

const A_LITTLE_MORE = 100;

const oneAdd = definePlay({
  id: 'one-add',
  step: 'A1',
  program,
  opening:
    'n1 and n2 each keep a copy of a cart. A client adds tea at n1. As soon as n1 has confirmed ' +
    'that, another client reads the cart at n2. A message takes 5 ms.',
  question: 'n1 has confirmed the add. What does the second client get from n2?',
  choices: ['A cart with tea', 'An empty cart', 'No answer until the message has arrived'],
  correct: 'An empty cart',
  isDecisive: isNote('another client'),
  answer:
    'An empty cart: n2 answers from its own copy, and the message is still on its way. A moment ' +
    'later, the same read finds the tea. Both answers are correct.',
  async run(story) {
    story.startReplicas(2, { program: tellOnce });
    await story.add('n1', 'cart', 'tea');
    await story.sleep(1);
    story.note('another client reads at n2');
    await story.read('n2', 'cart');
    await letArrive(story);
    await story.read('n2', 'cart');
  },
});

const lostRumour = definePlay({
  id: 'lost-rumour',
  step: 'A2',
  program,
  opening:
    'Each of three replicas sends a new write to the others, once. A client adds tea at n1, and ' +
    'the message to n3 is lost. After that, the network works perfectly.',
  question: 'What does a read at n3 return after 30 seconds?',
  choices: ['Tea, from n1', 'Tea, from n2', 'An empty cart'],
  correct: 'An empty cart',
  isDecisive: isNote('30 seconds'),
  answer:
    "An empty cart. n1 doesn't know that its message was lost, n2 doesn't know that n3 is " +
    "missing a write, and n3 doesn't know that the write exists.",
  async run(story) {
    story.startReplicas(3, { program: tellOnce });
    const loss = story.nemesis.drop({ from: 'n1', to: 'n3' });
    await story.add('n1', 'cart', 'tea');
    await letArrive(story);
    loss.lift();
    await story.sleep(SPREAD_TIME + A_LITTLE_MORE);
    story.note('30 seconds have passed');
    await story.read('n3', 'cart');
  },
});

const chain = definePlay({
  id: 'chain',
  step: 'A2',
  program,
  opening:
    'Each replica periodically resends its own writes to the others. The link between n1 and n3 ' +
    'is down, but both can reach n2. A client adds tea at n1.',
  question: 'n2 has received the tea three times. What does a read at n3 return?',
  choices: ['Tea', 'An empty cart'],
  correct: 'An empty cart',
  isDecisive: isNote('30 seconds'),
  answer:
    'An empty cart. There is a path from n1 to n3, but n2 sends only its own writes. It needs ' +
    "to forward n1's writes too.",
  async run(story) {
    story.startReplicas(3, { program: repeatOwn });
    story.partition(['n1'], ['n3']);
    await story.add('n1', 'cart', 'tea');
    await story.sleep(SPREAD_TIME + A_LITTLE_MORE);
    story.note('30 seconds have passed');
    await story.read('n3', 'cart');
  },
});

const gap = definePlay({
  id: 'gap',
  step: 'A2',
  program,
  opening:
    'Two replicas give their writes sequence numbers. Each periodically tells the other the ' +
    'highest number that it has received, and gets back all later writes. n1 adds tea and then ' +
    'jam, and the first message is lost.',
  question: 'The replicas have synchronized twice. What does a read at n2 return?',
  choices: ['Tea and jam', 'Only jam', 'An empty cart'],
  correct: 'Only jam',
  isDecisive: isNote('30 seconds'),
  answer:
    'Only jam. n2 has received write 2, so it says "have: 2". n1 concludes that n2 lacks ' +
    'nothing, and never sends write 1 again.',
  async run(story) {
    story.startReplicas(2, { program: trustHighest });
    const loss = story.nemesis.drop({ from: 'n1', to: 'n2' });
    await story.add('n1', 'cart', 'tea');
    await letArrive(story);
    loss.lift();
    await story.add('n1', 'cart', 'jam');
    await story.sleep(SPREAD_TIME + A_LITTLE_MORE);
    story.note('30 seconds have passed');
    await story.read('n2', 'cart');
  },
});

const shownAndLost = definePlay({
  id: 'shown-and-lost',
  step: 'A3',
  program,
  opening:
    'Each replica saves its own writes before it confirms them. A client adds tea at n1, and ' +
    'reads the cart at n2. Then n2 crashes, and restarts.',
  question: "The add is saved on n1's disk. What does the next read at n2 return?",
  choices: ['Tea', 'An empty cart'],
  correct: 'An empty cart',
  isDecisive: isNote('the client reads again'),
  answer:
    'An empty cart. n2 showed the tea but stored it only in memory. To the client, it looks as ' +
    'if someone removed the tea.',
  async run(story) {
    story.startReplicas(2, { program: saveOwn });
    await story.add('n1', 'cart', 'tea');
    await letArrive(story);
    await story.read('n2', 'cart');
    await story.restart('n2');
    story.note('the client reads again');
    await story.read('n2', 'cart');
  },
});

export const spreading: readonly Play[] = [oneAdd, lostRumour, chain, gap, shownAndLost];
