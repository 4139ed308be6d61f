/** Lists the student's functions that ran in a failure. It never guesses which one has the bug. */
import type { FailureDetails } from '../score/score.ts';
import type { FunctionRun } from '../evidence/function-runs.ts';

export type InvolvedFunction = {
  readonly name: string;
  readonly file: string;
  readonly line: number;
};

/** Sorts the helpers that changed some state first, and those without parameters last. */
const rankHelper = ({ writes, parameters }: FunctionRun): number =>
  writes.length > 0 ? 0 : parameters.length > 0 ? 1 : 2;

/**
 * Each function is listed once. Those that threw, hung or caused an event of the proof come first.
 * Their helpers follow, starting with the ones that changed some state.
 */
export function listInvolvedFunctions(failure: FailureDetails): InvolvedFunction[] {
  const { places, code = [], evidenceLines = [], failedCalls = [] } = failure;
  const frames = code.flatMap((excerpt) => excerpt.frames);
  const all = [
    ...(frames.length > 0
      ? frames
      : places.map((place) => ({ ...place, name: place.name.split('.').at(-1) ?? '' }))),
    ...code.flatMap(({ main }) => main ?? []),
    ...evidenceLines.toReversed().map((cited) => ({ ...cited, name: cited.functionName })),
    ...failedCalls.flatMap(({ location }) => location ?? []),
    ...code.flatMap(({ helpers }) =>
      helpers.filter((run) => !run.isWrapper).toSorted((a, b) => rankHelper(a) - rankHelper(b)),
    ),
  ];
  return all
    .filter(
      (one, i) => all.findIndex(({ name, file }) => name === one.name && file === one.file) === i,
    )
    .map(({ name, file, line }) => ({ name, file, line }));
}
