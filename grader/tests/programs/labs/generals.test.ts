import { expect, test } from 'vitest';
import { Course } from '../../support/cli/bad-input/course.ts';

const PLAY = 'labs/lab1-rpc/plays/generals.ts';

const course = new Course();

/** Runs the play with different thresholds, and returns what the generals do each night. */
async function nights(g1: number, g2: number): Promise<readonly string[]> {
  const given = course.read(PLAY);
  course.change(PLAY, '{ g1: 2, g2: 3 }', `{ g1: ${g1}, g2: ${g2} }`);
  const { out } = await course.run(['play', 'lab1', '--story', 'every-night']);
  course.write(PLAY, given);
  return [...out.matchAll(/ (\d+) arrived\. g1: (\w+), g2: (\w+)\. /g)].map(([, ...decisions]) =>
    decisions.join(' '),
  );
}

/**
 * Returns the generals' expected actions for each number of delivered messages. Even-numbered
 * messages go to g1, and odd-numbered messages go to g2.
 */
function expected(g1: number, g2: number): readonly string[] {
  const rows: string[] = [];
  for (let arrive = 0; !rows.at(-1)?.endsWith('attack attack'); arrive++) {
    const [heard1, heard2] = [arrive - (arrive % 2), arrive === 0 ? 0 : arrive - 1 + (arrive % 2)];
    const does = (arrived: number, needs: number) => (arrived >= needs ? 'attack' : 'stay');
    rows.push(`${arrive} ${does(heard1, g1)} ${does(heard2, g2)}`);
  }
  return rows;
}

test.each([
  [12, 13],
  [0, 0],
  [1, 0],
  [3, 3],
  [18, 19],
  [31, 30],
  [100, 4],
])('generals who need messages %i and %i act on what they have received by dawn', async (...n) => {
  expect(await nights(...n)).toEqual(expected(...n));
});
