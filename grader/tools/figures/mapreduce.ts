/** The figure for note 09: the data flow of a MapReduce job. */
import { box, line, link, text, type Figure, type Shapes } from './shapes.ts';

const MAPS = [
  { x: 84, input: 'the cat', lists: ['cat 1', 'the 1'] },
  { x: 194, input: 'the dog', lists: ['dog 1', 'the 1'] },
  { x: 304, input: 'cat sat', lists: ['cat 1', 'sat 1'] },
];
const REDUCES = [
  { x: 120, tone: 'blue', output: 'cat 2, dog 1' },
  { x: 268, tone: 'orange', output: 'sat 1, the 2' },
];

const drawMap = ({ x, input, lists }: (typeof MAPS)[number], task: number): Shapes => [
  box([x, 48, 100, 28], input, 'dim'),
  link([x + 50, 76], [x + 50, 98], 0),
  box([x, 98, 100, 28], `map ${task}`, 'purple'),
  REDUCES.map((reduce, index) => {
    const middle = x + 24 + index * 52;
    return [
      link([middle, 126], [middle, 148], 0),
      box([middle - 24, 148, 48, 28], lists[index] ?? '', reduce.tone),
      link([middle, 176], [reduce.x + 22 + task * 28, 247], 0, reduce.tone),
    ];
  }),
];

export const mapReduce: Figure = {
  title: 'MapReduce counts words',
  description:
    'Three input files go to three map tasks. Each map task puts its pairs into two lists, ' +
    'one for each reduce task. In the shuffle, each reduce task fetches its list from every ' +
    'map task. It adds up the counts of each word, and writes one output file.',
  height: 384,
  shapes: [
    text([16, 62], 'input\nfiles', 'dim start'),
    text([16, 162], 'lists of\npairs', 'dim start'),
    text([16, 212], 'shuffle', 'ink start bold'),
    line(
      [
        [76, 184],
        [71, 184],
        [71, 240],
        [76, 240],
      ],
      'dim',
    ),
    text([16, 312], 'output\nfiles', 'dim start'),
    MAPS.map(drawMap),
    REDUCES.map(({ x, tone, output }, task) => [
      box([x, 248, 100, 28], `reduce ${task}`, tone),
      link([x + 50, 276], [x + 50, 298], 0),
      box([x, 298, 100, 28], output, 'dim'),
    ]),
    text(
      [16, 355],
      'The files are on the shared file system. The lists stay on\n' +
        'the worker that made them, and are lost if it crashes.',
      'dim start',
    ),
  ],
};
