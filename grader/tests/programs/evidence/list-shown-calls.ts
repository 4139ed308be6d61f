import path from 'node:path';
import {
  describeFrame,
  listFunctionRuns,
  type FunctionRun,
} from '../../../engine/parent/evidence/function-runs.ts';
import {
  listFunctions,
  type ListedFunction,
} from '../../../engine/parent/evidence/turn-listing.ts';
import type { Recording, Turn } from '../../../engine/protocol/recording.ts';
import { splitNotes } from './checks/prove-note.ts';
import type { ShownCall } from './checks/shown-call.ts';

const fromRun = (view: ShownCall['view'], run: FunctionRun): ShownCall => ({
  view,
  file: path.basename(run.file),
  line: run.line,
  parameters: run.parameters,
  lines: run.lines.map((line) => ({ ...line, state: 'ran', notes: splitNotes(line.values) })),
});

const fromListing = ({ file, first, lines }: ListedFunction): ShownCall => ({
  view: 'listing',
  file: path.basename(file),
  line: first,
  parameters: [],
  lines: lines.flatMap(({ number, text, state, values }) =>
    number === undefined ? [] : { line: number, text, state, notes: splitNotes(values) },
  ),
});

/** Lists all the code that a report, a hint or the viewer could show for an event. */
export function listShownCalls(recording: Recording, turn: Turn): ShownCall[] {
  const stack = turn.effects.find(({ type }) => type === 'bug')?.stack ?? [];
  const frames = stack.flatMap((frame) => describeFrame(recording, turn, frame) ?? []);
  return [
    ...listFunctionRuns(recording, turn).map((run) => fromRun('quote', run)),
    ...frames.map((run) => fromRun('throw', run)),
    ...listFunctions(recording, turn).map(fromListing),
  ];
}
