/** Lists the student's functions that ran in a failure. It never guesses which one has the bug. */
import type { FailureDetails } from '../score/score.ts';

export type InvolvedFunction = {
  readonly name: string;
  readonly file: string;
  readonly line: number;
};

/**
 * Each function is listed once. Those that threw, hung or caused an event of the proof come first.
 * The others follow, unless they only passed a call on.
 */
export function listInvolvedFunctions(failure: FailureDetails): InvolvedFunction[] {
  const { places, code = [], evidenceLines = [], failedCalls = [] } = failure;
  const frames = code.flatMap((excerpt) => excerpt.frames);
  const all = [
    ...(frames.length > 0
      ? frames
      : places.map((place) => ({ ...place, name: place.name.split('.').at(-1) ?? '' }))),
    ...evidenceLines.toReversed().map((cited) => ({ ...cited, name: cited.functionName })),
    ...failedCalls.flatMap(({ location }) => location ?? []),
    ...code.flatMap(({ runs }) => runs.filter(({ isWrapper }) => !isWrapper)),
  ];
  return all
    .filter(
      (one, i) => all.findIndex(({ name, file }) => name === one.name && file === one.file) === i,
    )
    .map(({ name, file, line }) => ({ name, file, line }));
}
