/** Tells a play in the page, as `npm run play` does in a terminal. */
import type { TraceEvent } from '#harness';
import { runOnce } from '../../../engine/run/run.ts';
import type { LabKit, NodeProgram, RunOutcome } from '../../../kit/lab-kit.ts';
import { applyFocus } from '../../../kit/play-focus.ts';
import {
  chooseShownEvents,
  providedProgramName,
  type Experiment,
  type Play,
} from '../../../kit/plays.ts';
import type { Story } from '../../../kit/story.ts';
import { applyChanges, type RunChanges } from './run-changes.ts';

/** All that is needed to tell the runs of one lab. */
export type FigureLab = {
  readonly id: string;
  readonly title: string;
  readonly kit: LabKit;
  readonly plays: readonly Play[];
  readonly experiments: readonly Experiment[];
  /**
   * `reference`, a misreading, a starting point, or `own A`: the student's program for part A, if
   * it is there.
   */
  findProgram(name: string): NodeProgram | undefined;
  /** The steps that the student has written. */
  readonly greenSteps: readonly string[];
};

export type FigureRun = {
  readonly events: readonly TraceEvent[];
  readonly outcome: Pick<RunOutcome, 'digest' | 'violation'>;
  /** The place of the first event that gives the answer away; -1: there is none. */
  readonly decisive: number;
  /** The places of the events that the play is not about. */
  readonly hidden: readonly number[];
  /** Whose program it was. */
  readonly code: string;
};

/** A reader may bring a story to a point from which it never ends: this many events say so. */
const MAX_EVENTS = 20_000;

/** Tells a play on one program. */
async function runOn(
  lab: FigureLab,
  play: Play,
  changes: RunChanges,
  program: NodeProgram,
): Promise<Omit<FigureRun, 'code'>> {
  const all: TraceEvent[] = [];
  const scenario = {
    ...play.scenario,
    limits: { ...play.scenario.limits, events: MAX_EVENTS },
    async run(story: never): Promise<void> {
      const { world, sleep } = story as Story;
      applyChanges(world, changes.list);
      await play.scenario.run(story);
      if (changes.longer > 0) await sleep.call(story, changes.longer);
    },
  };
  const outcome = await runOnce({
    kit: lab.kit,
    scenario,
    program,
    seed: changes.seed ?? play.id,
    observers: [(event) => void all.push(event)],
  });
  const events = chooseShownEvents(play, all);
  const decisive = events.findIndex((event) => play.isDecisive(event));
  // Text can do without the arrival of a message, but a figure needs it for the arrow.
  const hide = play.focus?.hide?.filter((one) => one !== 'deliver') ?? [];
  const shown = new Set(applyFocus(play.focus && { ...play.focus, hide }, events, decisive));
  const hidden = events.flatMap((event, i) => (shown.has(event) ? [] : [i]));
  return { events, outcome, decisive, hidden };
}

const ownProgram = (lab: FigureLab, { scenario }: Play): NodeProgram | undefined =>
  lab.findProgram(`own ${scenario.steps[0].charAt(0)}`);

/** The program of the course; where its solutions have been taken away, the student's. */
const findCourseProgram = (lab: FigureLab, play: Play): NodeProgram | undefined =>
  lab.findProgram(providedProgramName(play)) ?? ownProgram(lab, play);

/** Whether this page has a program that can tell the play. */
export const canTell = (lab: FigureLab, play: Play): boolean =>
  findCourseProgram(lab, play) !== undefined;

/** On the student's program once that has what the play is about; on the reference until then. */
export async function runPlay(lab: FigureLab, play: Play, changes: RunChanges): Promise<FigureRun> {
  const own = ownProgram(lab, play);
  const isAboutAnother = play.program !== undefined || play.misreading !== undefined;
  if (own && !isAboutAnother && lab.greenSteps.includes(play.scenario.steps[0])) {
    const ownRun = await runOn(lab, play, changes, own);
    if (ownRun.decisive >= 0) return { ...ownRun, code: 'your code' };
  }
  const program = findCourseProgram(lab, play);
  if (!program) throw new Error(`there is no program for ${play.id}`);
  const code = play.misreading ? 'reference code with one bug' : (play.program ?? 'reference code');
  return { ...(await runOn(lab, play, changes, program)), code };
}
