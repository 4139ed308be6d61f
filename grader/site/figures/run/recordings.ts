/** Runs recorded at build time. They're stored as scripts, since `file:` pages can't fetch JSON. */
import type { TraceEvent, Plain } from '#harness';
import { packValues, unpackValues, type PackedValues } from '../../../viewer/packed-values.ts';
import type { FigureRun } from './run-play.ts';

type PackedRun = Omit<FigureRun, 'events'> & { readonly events: PackedValues };

const shared = globalThis as { figureRuns?: Readonly<Record<string, PackedRun>> };

export const recordingFile = (lab: string, play: string): string => `run-${lab}-${play}.js`;

/** Generates a script that stores the run in a global for `findRecording`. */
export function writeRecording(lab: string, play: string, shownRun: FigureRun): string {
  const { code, decisive, hidden, outcome, readings } = shownRun;
  const { digest, violation } = outcome;
  const events = packValues(shownRun.events as unknown as readonly Plain[][]);
  const run = {
    code,
    decisive,
    hidden,
    readings,
    outcome: { digest, ...(violation && { violation }) },
    events,
  };
  const name = JSON.stringify(`${lab} ${play}`);
  return `(globalThis.figureRuns??={})[${name}]=${JSON.stringify(run)};`;
}

/** Returns a recorded run, if its script has been loaded. */
export function findRecording(lab: string, play: string): FigureRun | undefined {
  const run = shared.figureRuns?.[`${lab} ${play}`];
  return run && { ...run, events: unpackValues(run.events) as unknown as readonly TraceEvent[] };
}
