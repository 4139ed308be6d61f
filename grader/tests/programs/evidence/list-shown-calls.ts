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
import type { Effect, Recording, Turn } from '../../../engine/protocol/recording.ts';
import { splitNotes } from './checks/prove-note.ts';
import type { ShownCall } from './checks/shown-call.ts';

const fromRun = (view: ShownCall['view'], run: FunctionRun): ShownCall => ({
  view,
  file: path.basename(run.file),
  line: run.line,
  parameters: run.parameters,
  lines: run.lines.map((line) => ({ ...line, state: 'ran', notes: splitNotes(line.values) })),
});

export const fromListing = ({
  file,
  first,
  lines,
}: Pick<ListedFunction, 'file' | 'first' | 'lines'>): ShownCall => ({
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

/** Lists the code that is shown for one effect of an event, such as a reply or a print. */
export const listEffectCalls = (recording: Recording, turn: Turn, effect: Effect): ShownCall[] => [
  ...listFunctionRuns(recording, turn, effect).map((run) => fromRun('quote', run)),
  ...listFunctions(recording, turn, effect).map(fromListing),
];
