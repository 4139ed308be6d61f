/** Runs a play (an interactive demo) in the browser, like `npm run play` in a terminal. */
import type { TraceEvent } from '#harness';
import { runOnce } from '../../../engine/run/run.ts';
import type { LabKit, NodeProgram, RunOutcome } from '../../../kit/lab-kit.ts';
import { applyFocus } from '../../../kit/play-focus.ts';
import { providedProgramName, type Experiment, type Play } from '../../../kit/plays.ts';
import type { Story } from '../../../kit/story.ts';
import type { LabView } from '../../../viewer/lab-view.ts';
import { NodeReader, type NodeReading } from './node-readings.ts';
import { applyChanges, type RunChanges } from './run-changes.ts';

/** Everything needed to simulate one lab's figures. */
export type FigureLab = {
  readonly id: string;
  readonly title: string;
  readonly kit: LabKit;
  readonly createInspector?: LabView['createInspector'];
  readonly plays: readonly Play[];
  readonly experiments: readonly Experiment[];
  /**
   * Looks up a program by name: `reference`, a deliberately buggy version, a starting point, or the
   * student's program for a part, such as `own A`.
   */
  findProgram(name: string): NodeProgram | undefined;
  /** The steps that the student has completed. */
  readonly completedSteps: readonly string[];
};

export type FigureRun = {
  readonly events: readonly TraceEvent[];
  readonly outcome: Pick<RunOutcome, 'digest' | 'violation' | 'error'>;
  /** The index of the first event that reveals the answer, or -1 if there is none. */
  readonly decisive: number;
  /** The indexes of background events, which are hidden by default. */
  readonly hidden: readonly number[];
  /** What the nodes held, by their own account. */
  readonly readings: readonly NodeReading[];
  /** A label for the program that ran, such as "your code". */
  readonly code: string;
};

/** Limits the run's length, since the reader's changes can keep a scenario from ever finishing. */
const MAX_EVENTS = 20_000;

async function runOn(
  lab: FigureLab,
  play: Play,
  changes: RunChanges,
  program: NodeProgram,
  reader?: NodeReader,
): Promise<Omit<FigureRun, 'code'>> {
  const events: TraceEvent[] = [];
  const observe = (event: TraceEvent): void => {
    if (play.isOfLaterStep?.(event)) return;
    events.push(event);
    reader?.observe(event);
  };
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
    program: reader?.watch(program) ?? program,
    seed: changes.seed ?? play.id,
    observers: [observe],
    ...(reader && { watchdog: reader.hooks }),
  });
  const decisive = events.findIndex((event) => play.isDecisive(event));
  // Text output can omit deliveries, but the diagram needs them to draw its arrows.
  const hide = play.focus?.hide?.filter((one) => one !== 'deliver') ?? [];
  const shown = new Set(applyFocus(play.focus && { ...play.focus, hide }, events, decisive));
  const hidden = events.flatMap((event, i) => (shown.has(event) ? [] : [i]));
  return { events, outcome, decisive, hidden, readings: reader?.readings ?? [] };
}

/** Runs a play, and repeats it to ask the nodes what they hold, unless asking changes the run. */
async function runAndInspect(
  lab: FigureLab,
  play: Play,
  changes: RunChanges,
  program: NodeProgram,
): Promise<Omit<FigureRun, 'code'>> {
  const run = await runOn(lab, play, changes, program);
  if (!lab.createInspector) return run;
  const again = await runOn(lab, play, changes, program, new NodeReader(lab.createInspector()));
  const isSame =
    again.outcome.digest === run.outcome.digest && again.events.length === run.events.length;
  return isSame ? again : run;
}

const ownProgram = (lab: FigureLab, { scenario }: Play): NodeProgram | undefined =>
  lab.findProgram(`own ${scenario.steps[0].charAt(0)}`);

/** Finds the course's program for a play, or the student's if the solutions have been removed. */
const findCourseProgram = (lab: FigureLab, play: Play): NodeProgram | undefined =>
  lab.findProgram(providedProgramName(play)) ?? ownProgram(lab, play);

/** Whether a program is available to run the play. */
export const canRunPlay = (lab: FigureLab, play: Play): boolean =>
  findCourseProgram(lab, play) !== undefined;

/**
 * Runs a play, using the student's code if they have completed the play's step. Falls back to the
 * course's code if the play needs a specific program, or if the student's code never reaches the
 * event that the play is about.
 */
export async function runPlay(lab: FigureLab, play: Play, changes: RunChanges): Promise<FigureRun> {
  const own = ownProgram(lab, play);
  const isAboutAnother = play.program !== undefined || play.misreading !== undefined;
  if (own && !isAboutAnother && lab.completedSteps.includes(play.scenario.steps[0])) {
    const ownRun = await runAndInspect(lab, play, changes, own);
    if (ownRun.decisive >= 0) return { ...ownRun, code: 'your code' };
  }
  const program = findCourseProgram(lab, play);
  if (!program) throw new Error(`there is no program for ${play.id}`);
  const code = play.misreading ? 'reference code with one bug' : (play.program ?? 'reference code');
  const isProvided = lab.findProgram(providedProgramName(play)) !== undefined;
  return {
    ...(await runAndInspect(lab, play, changes, program)),
    code: isProvided ? code : 'your code',
  };
}
