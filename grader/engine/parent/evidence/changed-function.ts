/**
 * Selects the changed function that the first hint shows. A line is new if it was written
 * since the failing step last passed or, if it never has, since the student reached that step.
 * Being new doesn't make a function the cause.
 */
import { groupBy } from '../../../util/group-by.ts';
import type { ChangedLines, CodeChanges } from './code-changes.ts';
import { listFunctionRuns, type FunctionRun } from './function-runs.ts';
import type { Recording, Turn } from '../../protocol/recording.ts';

type ChangedCall = {
  readonly turn: Turn;
  readonly run: FunctionRun;
  readonly changed: ChangedLines;
};

/** A line next to a change counts for so little that it only breaks ties. */
const ADJACENT_WEIGHT = 0.001;

/** Counts the new lines that some calls of one function ran. A wrapped statement counts once. */
function countNewLines(calls: readonly ChangedCall[]): number {
  const count = (kind: keyof ChangedLines): number =>
    new Set(
      calls
        .flatMap(({ run, changed }) => run.lines.filter(({ line }) => changed[kind].has(line)))
        .map(({ statementLine }) => statementLine),
    ).size;
  return count('added') + ADJACENT_WEIGHT * count('adjacent');
}

/** Returns the first of the items with the highest positive score. */
const findBest = <T>(items: readonly T[], computeScore: (item: T) => number): T | undefined =>
  items
    .map((item) => ({ item, score: computeScore(item) }))
    .filter(({ score }) => score > 0)
    .toSorted((a, b) => b.score - a.score)[0]?.item;

function markNewLines({ turn, run, changed }: ChangedCall): ChangedCall {
  // A line that was moved or shortened is only `adjacent`, like the neighbors of a deleted one.
  const hasAdded = run.lines.some(({ line }) => changed.added.has(line));
  const edited = hasAdded ? changed.added : changed.adjacent;
  const lines = run.lines.map((ran) => ({ ...ran, isNew: edited.has(ran.line) }));
  return { turn, run: { ...run, lines }, changed };
}

/**
 * Finds the function with the most new lines that ran, and the call that ran most of them.
 * @param turns the recording's turns, most relevant first, which decides any ties
 */
export function findChangedFunction(
  recording: Recording,
  turns: readonly Turn[],
  changes: CodeChanges,
): ChangedCall | undefined {
  const changedLines = recording.functions.map((func) => changes.findChangedLines(func));
  const calls = turns.flatMap((turn) =>
    listFunctionRuns(recording, turn).flatMap((run): ChangedCall[] => {
      const changed = changedLines[run.funcIndex];
      return changed ? [{ turn, run, changed }] : [];
    }),
  );

  const chosen = findBest([...groupBy(calls, ({ run }) => run.funcIndex).values()], countNewLines);
  const best = findBest(chosen ?? [], (call) => countNewLines([call]));
  return best && markNewLines(best);
}
