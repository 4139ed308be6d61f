/** A program with probes (calls that report what ran), and a way to map its frames to lines. */
import type { InstrumentedCode } from '../host/protocol.ts';
import type { CodePlace } from './run-code.ts';

export type ProbedProgram = InstrumentedCode & {
  /** Maps a position in the instrumented code to a student's line. Both arguments start at 1. */
  readonly findLine: (line: number, column: number) => CodePlace | undefined;
};

export function openInstrumentedCode(text: InstrumentedCode): ProbedProgram {
  const findLine = (row: number, column: number): CodePlace | undefined => {
    const [, owner, line] = text.places[row - 1]?.findLast(([from = 0]) => from < column) ?? [];
    return owner === undefined || line === undefined ? undefined : { owner, line };
  };
  return { ...text, findLine };
}
