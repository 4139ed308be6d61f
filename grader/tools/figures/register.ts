/** Figures for note 27: quorum-based registers. */
import {
  box,
  caption,
  circle,
  frame,
  lane,
  link,
  message,
  text,
  vertical,
  type Figure,
  type Figures,
  type Shapes,
} from './shapes.ts';

const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5'];

/** The write quorum starts from the left and the read quorum from the right. */
function drawQuorums(top: number, writes: number, reads: number, verdict: string): Shapes {
  const tone = writes + reads > SERVERS.length ? 'green' : 'red';
  const isInBoth = (i: number): boolean => i < writes && i >= SERVERS.length - reads;
  return [
    text([16, top], `W = ${writes}, R = ${reads}: ${verdict}`, `${tone} start bold`),
    box([40, top + 14, writes * 68 - 4, 20], 'write', 'orange'),
    SERVERS.map((name, i) =>
      circle([72 + i * 68, top + 54], 15, name, isInBoth(i) ? 'green thick' : 'dim hollow'),
    ),
    box([380 - reads * 68, top + 74, reads * 68 - 4, 20], 'read', 'blue'),
  ];
}

const readWriteQuorums: Figure = {
  title: 'R + W > N: a read meets each write',
  description:
    'Five servers, three times. A write to three servers and a read from three share n3. A ' +
    'write to four and a read from two share n4. A write to three and a read from two can ' +
    'miss each other.',
  height: 434,
  shapes: [
    drawQuorums(58, 3, 3, 'they meet'),
    drawQuorums(176, 4, 2, 'they meet, and reads are cheaper'),
    drawQuorums(294, 3, 2, 'they can miss each other'),
    caption(412, 'Each row keeps the read as far from the write as it can.'),
  ],
};

const drawPhases = (left: number, call: string, steps: readonly string[]): Shapes => {
  const [query = '', choice = '', store = '', answer = ''] = steps;
  const [own, others] = [left + 40, left + 166];
  return [
    text([left + 100, 56], call, 'ink bold'),
    lane(own, 'n1', 84, 330),
    lane(others, 'quorum', 84, 330),
    message(own, others, 120, 'Query', 'blue'),
    message(others, own, 158, query, 'blue'),
    box([left + 4, 184, 132, 42], choice, 'dim'),
    message(own, others, 254, store, 'orange'),
    message(others, own, 292, 'ok', 'orange'),
    box([left + 4, 318, 132, 26], answer, 'green'),
  ];
};

const abdPhases: Figure = {
  title: 'ABD: each call queries, and then stores',
  description:
    'A put queries a quorum, finds the highest tag (4, n2), and stores its value with the tag ' +
    '(5, n1). A get queries a quorum, finds the highest tag (5, n1), stores this same copy on ' +
    'a quorum, and only then returns its value.',
  height: 388,
  shapes: [
    drawPhases(8, 'put tea', [
      'copies',
      'highest: (4, n2)\nmake a new tag',
      'Store (5, n1) tea',
      'return',
    ]),
    drawPhases(214, 'get', [
      'copies',
      'highest: (5, n1)\nkeep this tag',
      'Store (5, n1) tea',
      'return tea',
    ]),
    caption(368, 'The second phase of a get is the write-back.'),
  ],
};

/** @param asked the get's quorum consists of servers `asked` and `asked + 1` */
const drawGet = (
  y: number,
  copies: string,
  asked: number,
  result: string,
  tone: string,
): Shapes => [
  box([24 + asked * 76, y - 19, 150, 38], '', 'blue hollow thick'),
  copies
    .split(' ')
    .map((copy, i) => box([30 + i * 76, y - 13, 62, 26], copy, copy === 'tea' ? 'orange' : 'dim')),
  text([262, y], result, `${tone} start`),
];

const writeBack: Figure = {
  title: 'A write that has reached only n1',
  description:
    'Only n1 has tea. A first get asks n1 and n2, and returns tea. Without write-back, a ' +
    'second get asks n2 and n3, and returns null. With write-back, the first get has stored ' +
    'tea on n2, so the second one returns tea.',
  height: 346,
  shapes: [
    SERVERS.slice(0, 3).map((name, i) => text([61 + i * 76, 54], name, 'ink bold')),
    text([16, 78], 'Without write-back', 'red start bold'),
    drawGet(112, 'tea null null', 0, 'first get: tea', 'ink'),
    drawGet(158, 'tea null null', 1, 'second get: null', 'red bold'),
    text([16, 202], 'With write-back', 'green start bold'),
    drawGet(236, 'tea tea null', 0, 'first get: stores tea\non n2, then returns it', 'ink'),
    drawGet(282, 'tea tea null', 1, 'second get: tea', 'green bold'),
    caption(324, 'A blue frame marks the quorum of the get.'),
  ],
};

const sloppyQuorum: Figure = {
  title: 'A sloppy quorum: N = 3, R = W = 2',
  description:
    'A partition separates n1 and n4 from n2 and n3. A write goes to n1, and to n4, which ' +
    'stands in for n2. A read asks n2 and n3, and finds nothing. After the partition, n4 hands ' +
    'the value to n2.',
  height: 296,
  shapes: [
    frame([16, 60, 150, 176], 'the write'),
    box([30, 92, 122, 48], 'n1\ntea', 'orange'),
    box([30, 172, 122, 48], 'n4, a stand-in\ntea, for n2', 'orange dashed'),
    frame([254, 60, 150, 176], 'the read'),
    box([268, 92, 122, 48], 'n3\nnull', 'blue'),
    box([268, 172, 122, 48], 'n2\nnull', 'blue'),
    text([210, 54], 'partition', 'red'),
    vertical(210, 68, 154, 'red thick dashed'),
    text([210, 180], 'later:', 'purple'),
    link([152, 196], [268, 196], 2, 'purple'),
    text([210, 212], 'handoff', 'purple'),
    caption(
      266,
      'The key lives on n1, n2 and n3. Both calls have\ntwo replies, but no server in common.',
    ),
  ],
};

export const REGISTER_FIGURES: Figures = {
  'read-write-quorums': readWriteQuorums,
  'abd-phases': abdPhases,
  'write-back': writeBack,
  'sloppy-quorum': sloppyQuorum,
};
