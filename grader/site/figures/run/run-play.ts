/** Runs a play (an interactive demo) in the browser, like `npm run play` in a terminal. */
import type { TraceEvent } from '#harness';
import { runOnce } from '../../../engine/run/run.ts';
import type { LabKit, NodeProgram, RunOutcome } from '../../../kit/lab-kit.ts';
import { applyFocus } from '../../../kit/play-focus.ts';
import { providedProgramName, type Experiment, type Play } from '../../../kit/plays.ts';
import type { Story } from '../../../kit/story.ts';
import type { LabView } from '../../../viewer/lab-view.ts';
import { NodeReader, type NodeReading } from './node-readings.ts';
import { applyChanges, NO_CHANGES, type RunChanges } from './run-changes.ts';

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
  /** The course's outcome, if the student's code breaks a rule that the play isn't about. */
  readonly expected?: Pick<RunOutcome, 'violation'>;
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
      reader?.enter(world);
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

/** Whether there is a program for the play: the course's, or else the student's. */
export const canRunPlay = (lab: FigureLab, play: Play): boolean =>
  (lab.findProgram(providedProgramName(play)) ?? ownProgram(lab, play)) !== undefined;

type ChosenProgram = Pick<FigureRun, 'code' | 'expected'> & { readonly program: NodeProgram };

/**
 * Chooses the student's code if they have completed the play's step. Falls back to the course's
 * code if the play needs a specific program, or if its question doesn't fit the student's run.
 */
async function chooseProgram(lab: FigureLab, play: Play): Promise<ChosenProgram> {
  const own = ownProgram(lab, play);
  const provided = lab.findProgram(providedProgramName(play));
  if (!provided) {
    if (!own) throw new Error(`there is no program for ${play.id}`);
    return { program: own, code: 'your code' };
  }
  if (play.misreading) return { program: provided, code: 'reference code with one bug' };
  const reference = { program: provided, code: play.program ?? 'reference code' };
  if (!own || play.program || !lab.completedSteps.includes(play.scenario.steps[0]))
    return reference;
  if (play.isAboutReference)
    return { program: provided, code: 'reference code, because the answer depends on the design' };

  const { events, outcome, decisive } = await runOn(lab, play, NO_CHANGES, own);
  if (decisive < 0) return reference;
  const { rule } = outcome.violation ?? {};
  if (rule === undefined && lab.kit.usesOptionalDesign?.(events))
    return { program: provided, code: 'reference code, because yours uses an optional design' };
  const chosen = { program: own, code: 'your code' };
  if (rule === undefined || play.scenario.extraRules?.includes(rule)) return chosen;
  const expected = (await runOn(lab, play, NO_CHANGES, provided)).outcome;
  return expected.violation?.rule === rule ? chosen : { ...chosen, expected };
}

export async function runPlay(lab: FigureLab, play: Play, changes: RunChanges): Promise<FigureRun> {
  const { program, ...facts } = await chooseProgram(lab, play);
  return { ...(await runAndInspect(lab, play, changes, program)), ...facts };
}
