/** Detects results from a 1.4.0 suite that only dropped or reweighted built-in scenarios. */
import type { JournalLine } from '../grading/journal.ts';

/** Each built-in scenario's points in 1.3.0 and 1.4.0, in order, as one hexadecimal digit. */
const POINTS = new Map([
  ['lab1', '342424242255435465415422432256626'],
  ['lab2', '55442543323324232323322333554663236'],
  [
    'lab3',
    '111111111111111111111111111111111111111111111111111111211112' +
      '212111111111112111111111111111111111111111221211131111111111',
  ],
  ['lab4', '332334332223344544436344442221434322222'],
  ['lab5', '54225322443423343434222222222221112212231222221212'],
  ['lab6', '2233323253434133225554565375a'],
  ['lab7', '212221121322221121212221121322221121222222152433221131'],
]);

/**
 * Whether a column's results from 1.3.0 or 1.4.0 have different point values than the built-in
 * tests. This is the only way to detect such a suite if its folder had the same name as the lab.
 */
export function hasOtherPoints(name: string, lines: readonly JournalLine[]): boolean {
  const points = POINTS.get(name);
  const results = lines.filter(({ column }) => column === name).map(({ result }) => result);
  const latest = results.findLast(({ scenarios }) => scenarios.length > 0);
  if (points === undefined || !latest) return false;
  if (latest.of !== 100 || latest.scenarios.length !== points.length) return true;
  // A result reveals what a scenario is worth only if that scenario passed.
  return results.some(
    ({ scenarios }) =>
      scenarios.length === points.length &&
      scenarios.some(
        ({ verdict, score }, i) => verdict === 'pass' && score.toString(16) !== points[i],
      ),
  );
}
