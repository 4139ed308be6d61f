/**
 * Detects whether results saved by version 1.4.0 came from a custom suite, even if the suite only
 * removed built-in scenarios or changed their points.
 */
import type { JournalLine } from '../grading/journal.ts';

/**
 * The built-in scenarios' point values in 1.3.0 and 1.4.0: one hex digit per scenario, in order.
 */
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
 * tests. If a custom suite's folder was named after the lab, this is the only sign that the suite
 * was used.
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
