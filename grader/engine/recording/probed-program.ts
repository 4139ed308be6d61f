/** A program instrumented with probes, plus a way to map its stack frames to source lines. */
import type { ProbedText } from '../host/protocol.ts';
import type { CodePlace } from './run-code.ts';

export type ProbedProgram = ProbedText & {
  /** Maps a position in the instrumented code to a student's line. Both arguments start at 1. */
  readonly findLine: (line: number, column: number) => CodePlace | undefined;
};

export function openProbedText(text: ProbedText): ProbedProgram {
  const findLine = (row: number, column: number): CodePlace | undefined => {
    const [, owner, line] = text.places[row - 1]?.findLast(([from = 0]) => from < column) ?? [];
    return owner === undefined || line === undefined ? undefined : { owner, line };
  };
  return { ...text, findLine };
}
