import { expect, test } from 'vitest';
import { Course } from '../../support/cli/bad-input/course.ts';

const PLAY = 'labs/lab3-raft/plays/figure-8.ts';

const course = new Course();

/** Runs the play with one edit, and returns the outcome that it prints for each scene. */
async function scenes(from: string, to: string): Promise<readonly string[]> {
  const given = course.read(PLAY);
  if (from !== '') course.change(PLAY, from, to);
  const { out } = await course.run(['play', 'lab3', '--story', 'figure-8']);
  course.write(PLAY, given);
  return [...out.matchAll(/— \((\w)\) (n\d \w+)/g)].map(([, name, scene]) => `${name} ${scene}`);
}

test.each([
  [
    'in Figure 8 each of the four leaders is elected',
    '',
    '',
    ['a n1 leads', 'b n3 leads', 'c n1 leads', 'd n3 leads'],
  ],
  [
    'replicating a current-term entry after black stops n3 from leading again',
    "leads: 'n1', reaches: ['n2']",
    "leads: 'n1', takes: 'blue', reaches: ['n2']",
    ['a n1 leads', 'b n3 leads', 'c n1 leads', 'd n3 does'],
  ],
  [
    'replicating black to a majority in its own term stops n3 from ever leading',
    "takes: 'black', reaches: []",
    "takes: 'black', reaches: ['n2']",
    ['a n1 leads', 'b n3 does'],
  ],
])('%s', async (_claim, from, to, expected) => {
  expect(await scenes(from, to)).toEqual(expected);
});
