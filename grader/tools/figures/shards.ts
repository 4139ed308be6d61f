/** Figures for notes 19 and 20: shards and transactions. */
import {
  around,
  arrow,
  box,
  caption,
  circle,
  cross,
  dot,
  lane,
  line,
  message,
  text,
  type Figure,
  type Figures,
  type Point,
  type Shapes,
  type Tone,
} from './shapes.ts';

type RingGroup = { readonly name: string; readonly at: number; readonly tone: Tone };

const G1: RingGroup = { name: 'g1', at: 0, tone: 'blue' };
const G2: RingGroup = { name: 'g2', at: 110, tone: 'orange' };
const G3: RingGroup = { name: 'g3', at: 270, tone: 'teal' };
const G4: RingGroup = { name: 'g4', at: 200, tone: 'purple' };
const KEYS = { a: 35, b: 75, c: 142, d: 170, e: 236, f: 315 };
const RADIUS = 70;

/** @param groups in clockwise order; the first is at the top */
function drawRing(center: Point, groups: readonly RingGroup[]): Shapes {
  const findOwner = (angle: number): RingGroup => groups.find(({ at }) => at >= angle) ?? G1;
  const listArc = (radius: number, from: number, to: number): Point[] =>
    Array.from({ length: (to - from) / 5 + 1 }, (_, step) =>
      around(center, radius, from + step * 5),
    );
  return [
    groups.map(({ at }, index) => {
      const end = groups[index + 1]?.at ?? 360;
      return line(listArc(RADIUS, at, end), `${findOwner(end).tone} thick`);
    }),
    Object.entries(KEYS).map(([key, angle]) => [
      dot(around(center, RADIUS, angle), findOwner(angle).tone),
      text(around(center, RADIUS + 16, angle), key, `${findOwner(angle).tone} bold`),
    ]),
    groups.map(({ name, at, tone }) => circle(around(center, RADIUS, at), 16, name, tone)),
    line(listArc(24, -120, 90), 'dim'),
    arrow([around(center, 24, 90), around(center, 24, 115)], 'dim'),
  ];
}

const hashRing: Figure = {
  title: 'Consistent hashing: the hash ring',
  description:
    'Groups and keys lie on a circle, and each key belongs to the next group clockwise. At ' +
    'first, g3 owns the keys c, d and e. Then g4 joins between d and e, and takes c and d ' +
    'from g3. No other key moves.',
  height: 324,
  shapes: [
    text([110, 58], 'three groups', 'ink bold'),
    drawRing([110, 164], [G1, G2, G3]),
    text([314, 58], 'g4 joins', 'ink bold'),
    drawRing([314, 164], [G1, G2, G4, G3]),
    caption(
      292,
      'A key belongs to the next group, clockwise.\n' +
        'g4 takes c and d from g3, and no other key moves.',
    ),
  ],
};

const movingShard: Figure = {
  title: 'A shard moves from g1 to g2',
  description:
    'A controller tells g1 to freeze the shard, and receives its state. It tells g2 to ' +
    'install that state, and then tells g1 to delete its copy. g1 serves the shard until ' +
    'the freeze, and g2 from the install on. In between, nobody serves it.',
  height: 376,
  shapes: [
    box([10, 112, 400, 88], '', 'red plain'),
    lane(52, 'g1', 58, 322),
    lane(210, 'controller', 58, 322),
    lane(368, 'g2', 58, 322),
    box([22, 74, 60, 38], 'serves', 'green'),
    box([22, 112, 60, 168], 'frozen', 'dim'),
    box([338, 200, 60, 122], 'serves', 'green'),
    message(210, 83, 100, '1. freeze', 'purple'),
    message(83, 210, 148, 'the state', 'ink'),
    message(210, 337, 188, '2. install the state', 'purple'),
    message(337, 210, 232, 'ok', 'ink'),
    message(210, 83, 268, '3. delete', 'purple'),
    message(52, 210, 302, 'ok', 'ink'),
    text([289, 137], 'the gap: nobody\nserves this shard', 'red'),
    caption(
      348,
      'The old owner stops before the new one begins,\n' +
        'so the shard never has two owners that serve it.',
    ),
  ],
};

/** Draws what both two-phase commit figures share: the prepare phase, and the commit at g1. */
const drawPrepare = (end: number, secondLockEnd: number): Shapes => [
  lane(52, 'g1', 58, 336),
  lane(210, 'c1', 58, end),
  lane(368, 'g2', 58, 336),
  box([24, 106, 56, 186], 'a is\nlocked', 'orange'),
  box([340, 176, 56, secondLockEnd - 176], 'b is\nlocked', 'orange'),
  message(210, 81, 94, 'prepare a', 'blue'),
  message(81, 210, 134, 'prepared', 'ink'),
  message(210, 339, 164, 'prepare b', 'blue'),
  message(339, 210, 204, 'prepared', 'ink'),
  box([152, 228, 116, 26], 'decides: commit', 'purple'),
  message(210, 81, 280, 'commit', 'green'),
  box([22, 292, 60, 44], 'writes,\nunlocks', 'green'),
];

const twoPhaseCommit: Figure = {
  title: 'Two-phase commit',
  description:
    'In phase 1, c1 asks g1 and g2 to prepare. Each locks its key, and replies prepared. c1 ' +
    'then decides to commit. In phase 2, it tells both groups, which write their values and ' +
    'release their locks.',
  height: 392,
  shapes: [
    drawPrepare(336, 292),
    message(210, 339, 280, 'commit', 'green'),
    box([338, 292, 60, 44], 'writes,\nunlocks', 'green'),
    text([289, 108], 'phase 1:\nlock and vote', 'blue bold'),
    text([274, 318], 'phase 2:\ncommit', 'green bold'),
    caption(
      364,
      'c1 may commit only if every group has prepared.\n' +
        'A group that has prepared must wait for the decision.',
    ),
  ],
};

const blockedCommit: Figure = {
  title: 'Two-phase commit blocks',
  description:
    'Both groups have prepared. c1 decides to commit, tells g1, and crashes before it tells ' +
    'g2. g1 has written its value. g2 does not know the decision, so its key stays locked.',
  height: 392,
  shapes: [
    drawPrepare(304, 336),
    cross([210, 304]),
    text([210, 325], 'crashes', 'red bold'),
    text([332, 290], 'commit\nor abort?', 'red end'),
    caption(
      364,
      'g2 has not been told whether to commit or to abort,\n' +
        'so it may do neither on its own, and b stays locked.',
    ),
  ],
};

export const SHARD_FIGURES: Figures = {
  'hash-ring': hashRing,
  'moving-shard': movingShard,
  'two-phase-commit': twoPhaseCommit,
  'blocked-commit': blockedCommit,
};
