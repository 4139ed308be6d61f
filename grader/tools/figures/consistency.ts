/** Figures for note 17: linearizability and CAP. */
import {
  arrow,
  box,
  caption,
  circle,
  cross,
  dot,
  horizontal,
  link,
  text,
  vertical,
  type Figure,
  type Figures,
  type Shapes,
} from './shapes.ts';

/** Draws a long `put` that overlaps two sequential `get`s. */
const drawCalls = (first: string, second: string): Shapes => [
  text([16, 52], 'Each bar runs from a call to its answer.', 'dim start'),
  ['c1', 'c2', 'c3'].map((name, index) => [
    text([16, 90 + index * 44], name, 'ink start bold'),
    horizontal(90 + index * 44, 40, 404, 'lane'),
  ]),
  box([52, 75, 300, 30], 'put v1: found nothing', 'blue'),
  box([68, 119, 124, 30], `get: found ${first}`, 'orange'),
  box([256, 163, 132, 30], `get: found ${second}`, 'purple'),
  link([40, 218], [404, 218], 0, 'dim'),
  text([404, 232], 'time', 'dim end'),
];

const LINEARIZATION = [
  [130, 149, '1. get', 'orange'],
  [224, 105, '2. put v1', 'blue'],
  [318, 193, '3. get', 'purple'],
] as const;

const linearizable: Figure = {
  title: 'Linearizable: one order explains every answer',
  description:
    'Three calls as bars on a time line. While c1 puts v1, c2 gets nothing, and later c3 ' +
    'gets v1. Each bar has a point at which the call takes effect: first the get of c2, ' +
    'then the put, then the get of c3. This order explains every answer.',
  height: 302,
  shapes: [
    drawCalls('nothing', 'v1'),
    LINEARIZATION.map(([x, y, name, tone]) => [
      vertical(x, y, 218, `${tone} dashed`),
      dot([x, y], tone),
      dot([x, 218], tone),
      text([x, 235], name, `${tone} bold`),
    ]),
    caption(
      272,
      'Each call takes effect at one point within its bar.\n' +
        'The order of these points is a linearization.',
    ),
  ],
};

const notLinearizable: Figure = {
  title: 'Not linearizable: no order explains the answers',
  description:
    'The same three bars, but c2 gets v1, and later c3 gets nothing. The put must take ' +
    'effect before the get of c2 ends, and also after the get of c3 begins. No point in ' +
    'time is both.',
  height: 328,
  shapes: [
    drawCalls('v1', 'nothing'),
    vertical(192, 149, 218, 'orange dashed'),
    vertical(256, 193, 218, 'purple dashed'),
    horizontal(218, 52, 192, 'orange thick'),
    horizontal(218, 256, 352, 'purple thick'),
    cross([224, 218]),
    text([122, 244], 'c2 needs the put\nto take effect here', 'orange'),
    text([304, 244], 'c3 needs it\nhere', 'purple'),
    caption(
      296,
      'Either get alone would be correct. But once a client has\n' +
        'seen v1, no later call may find the state before it.',
    ),
  ],
};

const cap: Figure = {
  title: 'CAP: the choice in a network partition',
  description:
    'A network partition separates n3 from n1 and n2. c1 has put v2 on the side of n1 and ' +
    'n2, while n3 still has v1. When c2 asks n3, it can answer v1, which is available but ' +
    'not linearizable, or give no answer, which is consistent but not available.',
  height: 356,
  shapes: [
    vertical(236, 66, 204, 'red thick dashed'),
    text([236, 54], 'partition (P)', 'red bold'),
    circle([62, 88], 17, 'c1', 'dim'),
    link([62, 105], [62, 147], 0, 'green'),
    text([70, 124], 'put v2: done', 'green start'),
    box([30, 148, 64, 46], 'n1\nhas v2', 'green'),
    link([94, 171], [126, 171], 1, 'green'),
    box([126, 148, 64, 46], 'n2\nhas v2', 'green'),
    horizontal(171, 190, 222, 'red dashed'),
    cross([222, 171]),
    circle([320, 88], 17, 'c2', 'dim'),
    link([320, 105], [320, 147], 0),
    text([328, 124], 'later: get', 'ink start'),
    box([288, 148, 64, 46], 'n3\nhas v1', 'orange'),
    vertical(320, 194, 222),
    arrow([
      [320, 222],
      [110, 222],
      [110, 245],
    ]),
    link([320, 222], [320, 245], 0),
    box([16, 246, 188, 68], 'n3 gives no answer:\nconsistent (C),\nbut not available', 'blue'),
    text([210, 234], 'or', 'ink bold'),
    box([216, 246, 188, 68], 'n3 answers v1:\navailable (A),\nbut not consistent', 'orange'),
    text([110, 332], 'Labs 3 to 5', 'dim'),
    text([310, 332], 'Lab 6', 'dim'),
  ],
};

export const CONSISTENCY_FIGURES: Figures = {
  linearizable,
  'not-linearizable': notLinearizable,
  cap,
};
