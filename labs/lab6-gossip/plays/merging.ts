/** Plays for note 26: merging concurrent writes. */
import type { Play } from '#kit';
import { SPREAD_TIME } from '../types.ts';
import { definePlay, isNote, letArrive } from './define.ts';
import { keepLargerTotal, keepLastWrite, mergeByUnion, program } from './programs.ts';

const returningItem = definePlay({
  id: 'returning-item',
  step: 'B3',
  program,
  opening:
    'After each write, a replica sends its whole cart to its peer, which takes the union of the ' +
    "two carts. Both carts contain tea. A client removes the tea at n1, but n1's message is " +
    'lost. Then a client adds jam at n2.',
  question: "n1 removed the tea and then received n2's cart. What does a read at n1 return?",
  choices: ['Only jam', 'Tea and jam', 'An empty cart'],
  correct: 'Tea and jam',
  isDecisive: isNote('a client reads'),
  answer:
    "Tea and jam. n1 kept no record of the remove, so the old tea in n2's cart looks like a new " +
    'item.',
  async run(story) {
    story.startReplicas(2, { program: mergeByUnion });
    await story.add('n1', 'cart', 'tea');
    await letArrive(story);
    const loss = story.nemesis.drop({ from: 'n1', to: 'n2' });
    await story.remove('n1', 'cart', 'tea');
    await letArrive(story);
    loss.lift();
    await story.add('n2', 'cart', 'jam');
    await letArrive(story);
    story.note('a client reads at n1');
    await story.read('n1', 'cart');
  },
});

const largerTotal = definePlay({
  id: 'larger-total',
  step: 'B1',
  program,
  opening:
    'After each increment, a replica sends its total to the other one, which keeps the larger ' +
    'total. n1 counts 3 visitors, and at the same time n2 counts 5.',
  question: 'Both messages have arrived. What does a read at n1 return?',
  choices: ['3', '5', '8'],
  correct: '5',
  isDecisive: isNote('a client reads'),
  answer:
    '5, and n2 agrees. But there were 8 visitors: n1 has replaced its own 3 with a total that ' +
    'does not include them.',
  async run(story) {
    story.startReplicas(2, { program: keepLargerTotal });
    await story.increment('n1', 'visitors', 3);
    await story.increment('n2', 'visitors', 5);
    await letArrive(story);
    story.note('a client reads at n1');
    await story.read('n1', 'visitors');
  },
});

const slowClock = definePlay({
  id: 'slow-clock',
  step: 'B2',
  program,
  opening:
    "Each put is timestamped with its replica's clock, and a merge keeps the put with the later " +
    'timestamp. n2\'s clock is behind. A client puts "old" at n1. A second client reads that ' +
    'value at n2 and replaces it with "new".',
  question: "n1 has received n2's put. What does a read at n1 return?",
  choices: ['old', 'new', 'Both values'],
  correct: 'old',
  isDecisive: isNote('a client reads'),
  answer:
    '"old". The client read "old" before it put "new", so the order is unambiguous. But "new" ' +
    'has the earlier timestamp, so n1 discards it.',
  async run(story) {
    story.startReplicas(2, { program: keepLastWrite });
    story.nemesis.beginFault({ kind: 'skew', node: 'n2', rate: 0.5 }, { for: 800 });
    await story.sleep(900);
    await story.put('n1', 'status', 'old');
    await letArrive(story);
    await story.read('n2', 'status');
    await story.put('n2', 'status', 'new');
    await story.sleep(SPREAD_TIME + 100);
    story.note('a client reads at n1');
    await story.read('n1', 'status');
  },
});

const siblings = definePlay({
  id: 'siblings',
  step: 'B2',
  opening:
    'n1 and n2 are partitioned. A client puts red at n1, and a second later, a different client ' +
    'puts blue at n2. Then the partition heals. Messages are hidden in this timeline.',
  question: 'Both replicas have both puts. What does a read return?',
  choices: ['red', 'blue', 'Both values'],
  correct: 'Both values',
  isDecisive: isNote('a client reads'),
  answer:
    'Both values. Blue was written later, but n2 did not have red at the time, so the puts are ' +
    'concurrent. Violet is then put at a replica that has both, so it supersedes both.',
  async run(story) {
    story.startReplicas(2);
    const cut = story.partition(['n1'], ['n2']);
    await story.put('n1', 'colour', 'red');
    await story.sleep(1000);
    await story.put('n2', 'colour', 'blue');
    cut.end();
    await story.sleep(SPREAD_TIME);
    story.note('a client reads at n1');
    await story.read('n1', 'colour');
    await story.put('n1', 'colour', 'violet');
    await story.read('n1', 'colour');
  },
});

const addWins = definePlay({
  id: 'add-wins',
  step: 'B3',
  opening:
    'Both replicas have tea in the cart when a partition separates them. A client adds tea ' +
    'again at n1. A second later, a different client removes the tea at n2. Then the partition ' +
    'heals. Messages are hidden in this timeline.',
  question: 'Both replicas have all three writes. What does a read return?',
  choices: ['Tea', 'An empty cart', 'Tea at n1, and an empty cart at n2'],
  correct: 'Tea',
  isDecisive: isNote('a client reads'),
  answer:
    'Tea, at both replicas. The remove came last, but it supersedes only the first add: ' +
    'n2 did not have the second.',
  async run(story) {
    story.startReplicas(2);
    await story.add('n1', 'cart', 'tea');
    await story.sleep(SPREAD_TIME);
    const cut = story.partition(['n1'], ['n2']);
    await story.add('n1', 'cart', 'tea');
    await story.sleep(1000);
    await story.remove('n2', 'cart', 'tea');
    await story.read('n2', 'cart');
    cut.end();
    await story.sleep(SPREAD_TIME);
    story.note('a client reads at each replica');
    await story.read('n1', 'cart');
    await story.read('n2', 'cart');
  },
});

export const merging: readonly Play[] = [returningItem, largerTotal, slowClock, siblings, addWins];
