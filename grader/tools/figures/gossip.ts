/** Figures for notes 25 and 26: leaderless replication. */
import {
  around,
  box,
  caption,
  circle,
  link,
  text,
  vertical,
  type Figure,
  type Figures,
  type Point,
  type Shapes,
} from './shapes.ts';

/** The pushes in each gossip round, as a map from sender to recipient. */
const ROUNDS: readonly Readonly<Record<number, number>>[] = [
  { 0: 3 },
  { 0: 6, 3: 1 },
  { 0: 7, 1: 5, 3: 4, 6: 1 },
  { 0: 2, 1: 0, 3: 6, 4: 3, 5: 7, 6: 5, 7: 4 },
];

function drawRound(partners: Readonly<Record<number, number>>, round: number): Shapes {
  const center: Point = [112 + (round % 2) * 196, 140 + Math.floor(round / 2) * 176];
  const place = (replica: number): Point => around(center, 58, replica * 45);
  const reached = new Set(Object.values(partners).filter((replica) => !(replica in partners)));
  const findLook = (replica: number): string => {
    if (replica in partners) return 'blue solid';
    return reached.has(replica) ? 'orange thick' : 'dim hollow';
  };
  const count = Object.keys(partners).length + reached.size;
  return [
    text([center[0], center[1] - 83], `round ${round + 1}: ${count} of 8`, 'ink bold'),
    Object.entries(partners).map(([from, to]) =>
      link(place(Number(from)), place(to), 11, reached.has(to) ? 'orange' : 'dim dashed'),
    ),
    Array.from({ length: 8 }, (_, replica) => circle(place(replica), 8, '', findLook(replica))),
  ];
}

const gossip: Figure = {
  title: 'Gossip: an example of push',
  description:
    'Eight replicas in four rounds. In each round, every replica that has the write pushes ' +
    'it to one partner. The write reaches 2, 4, 7 and then all 8 replicas. In the later ' +
    'rounds, more and more pushes go to a replica that has it already.',
  height: 462,
  shapes: [
    ROUNDS.map(drawRound),
    circle([40, 412], 8, '', 'blue solid'),
    text([54, 412], 'has the write', 'ink start'),
    circle([172, 412], 8, '', 'orange thick'),
    text([186, 412], 'gets it now', 'ink start'),
    link([280, 412], [308, 412], 0, 'dim dashed'),
    text([314, 412], 'no news', 'ink start'),
    caption(440, 'The number doubles at first, but later most pushes are wasted.'),
  ],
};

const drawWrites = (
  x: number,
  name: string,
  vector: readonly number[],
  other: readonly number[],
): Shapes => [
  text([x + 78, 58], `${name} has [${vector.join(', ')}]`, 'ink bold'),
  vector.map((count, row) =>
    Array.from({ length: count }, (_, index) =>
      box(
        [x + index * 23, 76 + row * 32, 20, 26],
        `${index + 1}`,
        index < (other[row] ?? 0) ? 'dim' : 'orange thick',
      ),
    ),
  ),
];

const versionVectors: Figure = {
  title: 'Version vectors show what is missing',
  description:
    'n3 has the version vector 3, 0, 7, and n1 has 5, 0, 6. So n1 sends its writes 4 and 5, ' +
    'and n3 sends its write 7. Afterwards, both have 5, 0, 7.',
  height: 294,
  shapes: [
    ['of n1', 'of n2', 'of n3'].map((name, row) => text([16, 89 + row * 32], name, 'dim start')),
    drawWrites(62, 'n3', [3, 0, 7], [5, 0, 6]),
    vertical(236, 48, 172, 'lane'),
    drawWrites(250, 'n1', [5, 0, 6], [3, 0, 7]),
    text([236, 190], 'n1:4 and n1:5', 'orange'),
    link([330, 202], [142, 202], 0, 'orange'),
    text([236, 220], 'n3:7', 'orange'),
    link([142, 232], [330, 232], 0, 'orange'),
    caption(
      264,
      'Each sends only the writes that the other lacks.\n' +
        'Then both have the greater of each number: [5, 0, 7].',
    ),
  ],
};

const siblings: Figure = {
  title: 'Concurrent puts become siblings',
  description:
    'During a network partition, a client puts red at n1, and another puts blue at n2. ' +
    'Neither put supersedes the other, so after the merge a read returns both. Then a put ' +
    'of violet, at a replica that has both, supersedes both.',
  height: 322,
  shapes: [
    vertical(210, 66, 122, 'red thick dashed'),
    text([210, 54], 'partition', 'red'),
    box([30, 72, 150, 44], 'put red at n1\nn1:1', 'orange'),
    box([240, 72, 150, 44], 'put blue at n2\nn2:1', 'blue'),
    link([105, 116], [160, 167], 0, 'orange'),
    link([315, 116], [260, 167], 0, 'blue'),
    text([210, 145], 'merge', 'dim'),
    box([90, 168, 240, 44], 'neither supersedes the other:\na read finds red and blue', 'dim'),
    link([210, 212], [210, 259], 0, 'purple'),
    text([220, 235], 'put violet', 'purple start'),
    box([90, 260, 240, 44], 'violet supersedes n1:1 and n2:1:\na read finds only violet', 'purple'),
  ],
};

export const GOSSIP_FIGURES: Figures = { gossip, 'version-vectors': versionVectors, siblings };
