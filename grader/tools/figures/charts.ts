/** Figures for note 07: charts of measurements from plays. */
import {
  dot,
  horizontal,
  line,
  text,
  vertical,
  type Figure,
  type Point,
  type Shapes,
} from './shapes.ts';

type Axis = { readonly name: string; readonly end: number; readonly step: number };
type Chart = { readonly axes: Shapes; place(value: Point): Point };

const [LEFT, RIGHT, TOP, BOTTOM] = [48, 396, 78, 268];
const HEIGHT = 322;

/** Parses a table in a play's output into points: x is the first column, y the named column. */
export function readColumn(output: string, heading: string): Point[] {
  const rows = output.split('\n').map((row) => row.trim().split(/ {2,}/));
  const column = rows.find((cells) => cells.includes(heading))?.indexOf(heading) ?? -1;
  const values = rows
    .filter((cells) => cells.length > 1 && cells.every((cell) => /^\d+(\.\d+)?$/.test(cell)))
    .map((cells): Point => [Number(cells[0]), Number(cells[column])]);
  if (column < 0 || values.length === 0) throw new Error(`The run has no column "${heading}".`);
  return values;
}

const listTicks = ({ end, step }: Axis): number[] =>
  Array.from({ length: end / step + 1 }, (_, index) => index * step);

function createChart(across: Axis, up: Axis): Chart {
  const place = ([x, y]: Point): Point => {
    if (x > across.end || y > up.end) throw new Error(`${x}, ${y} is outside the chart.`);
    return [LEFT + ((RIGHT - LEFT) * x) / across.end, BOTTOM - ((BOTTOM - TOP) * y) / up.end];
  };
  const axes = [
    line(
      [
        [LEFT, TOP],
        [LEFT, BOTTOM],
        [RIGHT, BOTTOM],
      ],
      'dim',
    ),
    listTicks(across).map((tick) => {
      const [x] = place([tick, 0]);
      return [vertical(x, BOTTOM, BOTTOM + 4, 'dim'), text([x, BOTTOM + 15], `${tick}`, 'dim')];
    }),
    listTicks(up).map((tick) => {
      const [, y] = place([0, tick]);
      return [horizontal(y, LEFT - 4, LEFT, 'dim'), text([LEFT - 8, y], `${tick}`, 'dim end')];
    }),
    text([(LEFT + RIGHT) / 2, BOTTOM + 36], across.name),
    text([16, TOP - 22], up.name, 'ink start'),
  ];
  return { axes, place };
}

/** @param output the output of the `speedup` play */
export function drawAmdahl(output: string): Figure {
  const measured = readColumn(output, 'times as fast');
  const { axes, place } = createChart(
    { name: 'workers', end: 40, step: 10 },
    { name: 'times as fast as one worker', end: 6, step: 1 },
  );
  const serial = 0.2;
  const law = Array.from({ length: 79 }, (_, index): Point => {
    const workers = 1 + index / 2;
    return [workers, 1 / (serial + (1 - serial) / workers)];
  });
  return {
    title: 'Amdahl’s law, if a fifth of the job is serial',
    description:
      'A chart of speedup against workers. The measured points lie just below Amdahl’s curve, ' +
      'which rises steeply at first, and then flattens below the limit of 5.',
    height: HEIGHT,
    shapes: [
      axes,
      line([place([1, 1]), place([6, 6])], 'dim dashed'),
      text(place([7, 5.8]), 'if nothing were serial', 'dim start'),
      line([place([0, 1 / serial]), place([40, 1 / serial])], 'red dashed'),
      text(place([40, 5.35]), 'the limit: 1 / s = 5', 'red end'),
      line(law.map(place), 'blue thick'),
      measured.map((value) => dot(place(value), 'orange')),
      line([place([23, 2]), place([25, 2])], 'blue thick'),
      text(place([26, 2]), 'Amdahl’s law', 'blue start'),
      dot(place([24, 1.3]), 'orange'),
      text(place([26, 1.3]), 'measured', 'orange start'),
    ],
  };
}

/** @param output the output of the `capacity` play */
export function drawCapacity(output: string): Figure {
  const measured = readColumn(output, 'answered/s');
  const { axes, place } = createChart(
    { name: 'load: new users a second', end: 200, step: 50 },
    { name: 'goodput: users answered in time, a second', end: 125, step: 25 },
  );
  return {
    title: 'Overload makes goodput fall',
    description:
      'A chart of goodput against load. You might expect goodput to rise to the ' +
      'capacity of 100 a second, and stay there. The measured curve follows the load at ' +
      'first, turns before it reaches the capacity, and falls almost to zero.',
    height: HEIGHT,
    shapes: [
      axes,
      line([place([0, 0]), place([100, 100]), place([200, 100])], 'dim dashed'),
      text(place([200, 108]), 'what you might expect: the capacity', 'dim end'),
      line(measured.map(place), 'orange thick'),
      measured.map((value) => dot(place(value), 'orange')),
      text(
        place([116, 52]),
        'measured: the server\nworks for users who\nno longer wait',
        'orange start',
      ),
    ],
  };
}
