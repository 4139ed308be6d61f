/** An instrumented program (see add-probes.ts) that can map its stack frames to source lines. */
import type { InstrumentedCode } from './messages.ts';
import type { CodeLocation } from './recording.ts';

export type InstrumentedProgram = InstrumentedCode & {
  /** Maps a position in the instrumented code to a student's line. Both arguments start at 1. */
  readonly findLine: (line: number, column: number) => CodeLocation | undefined;
};

export function withLineLookup(instrumented: InstrumentedCode): InstrumentedProgram {
  const findLine = (codeLine: number, column: number): CodeLocation | undefined => {
    const segments = instrumented.mappings[codeLine - 1]; // [column, function index, source line]
    const [, funcIndex, line] = segments?.findLast(([from = 0]) => from < column) ?? [];
    return funcIndex === undefined || line === undefined ? undefined : { funcIndex, line };
  };
  return { ...instrumented, findLine };
}
