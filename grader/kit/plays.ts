/** Demos for `npm run play`: a *play* shows one run, and an *experiment* tabulates many runs. */
import type { LinkDials, TraceEvent } from '#harness';
import type { RunOutcome } from './lab-kit.ts';
import type { PlayFocus } from './play-focus.ts';
import { applyPracticeDefaults, type Scenario, type ScenarioOf } from './scenario.ts';
import type { Story } from './story.ts';

/** A demo run. The student answers `question` to predict the outcome, and then watches the run. */
export type Play = {
  /** Selects the play on the command line: `npm run play lab1 -- --story ID`. */
  readonly id: string;
  /** One or two sentences that introduce the run. */
  readonly opening: string;
  readonly question: string;
  /** Short multiple-choice answers, in an order that doesn't reveal which one is `correct`. */
  readonly choices: readonly string[];
  readonly correct: string;
  /** Matches the first event that reveals the answer. The timeline pauses before it. */
  readonly isDecisive: (event: TraceEvent) => boolean;
  /** The explanation that is shown after the run. */
  readonly answer: string;
  /** Shown instead of `answer` if no rule is violated. */
  readonly answerIfFixed?: string;
  /** Marked instead of `correct` if no rule is violated. */
  readonly correctIfFixed?: string;
  /** Whether a correct program can give a different answer. If so, figures run the reference. */
  readonly isAboutReference?: boolean;
  /** Where to find the program that the nodes run, if it was written just for this play. */
  readonly program?: string;
  /** The name of a mutant (a buggy solution) to run instead of the reference solution. */
  readonly misreading?: string;
  /** A partial solution in `starting-points/`, used if the full solution would be a spoiler. */
  readonly startingPoint?: string;
  /** Matches events to hide because they belong to a later step of the lab. */
  readonly isOfLaterStep?: (event: TraceEvent) => boolean;
  /** The nodes and events to show. Defaults to all. */
  readonly focus?: PlayFocus;
  readonly scenario: Scenario;
};

/** Returns the name of the program to run when a play isn't using the student's code. */
export const providedProgramName = ({ misreading, startingPoint }: Play): string =>
  misreading ?? startingPoint ?? 'reference';

export const chooseShownEvents = (
  { isOfLaterStep = () => false }: Play,
  events: readonly TraceEvent[],
): TraceEvent[] => events.filter((event) => !isOfLaterStep(event));

/** The latency of every message in a play, in ms. */
export const ONE_WAY_LATENCY = 5;

/** A network with constant latency and no loss, so the only faults are scripted ones. */
export const quietNetwork: LinkDials = {
  latency: { kind: 'constant', value: ONE_WAY_LATENCY },
  loss: 0,
  duplication: 0,
};

export type PlayDefinition<S extends Story> = Omit<Play, 'scenario'> & {
  /** Until the student completes this assignment step, the play runs the reference solution. */
  readonly step: string;
  /** Additional rules to check, for a play that shows a violation of a later step's rule. */
  readonly extraRules?: readonly string[];
  /** Rules that don't apply to the play's programs. */
  readonly ignoredRules?: readonly string[];
  /** The script. `story` is the lab's API for starting nodes and injecting faults. */
  run(story: S): Promise<void>;
};

type ScenarioSource<S extends Story> = Pick<
  PlayDefinition<S>,
  'id' | 'step' | 'extraRules' | 'ignoredRules' | 'run'
>;

/** Creates a scenario that runs on `quietNetwork` and is worth no points. */
function createScenario<S extends Story>(source: ScenarioSource<S>): Scenario {
  const { id, step, extraRules = [], ignoredRules = [], run } = source;
  const scenario: ScenarioOf<S> = {
    steps: [step],
    points: 0,
    title: `${id}, a play.`,
    note: '00-start-here', // The section of the course notes to read.
    shape: 'story', // Scripted, not randomized.
    witnesses: {}, // No coverage conditions.
    extraRules,
    ...applyPracticeDefaults({}),
    ignoredRules,
    network: quietNetwork,
    run,
  };
  return scenario;
}

export function createPlay<S extends Story>(definition: PlayDefinition<S>): Play {
  const { step, extraRules, ignoredRules, run, ...shown } = definition;
  return { ...shown, scenario: createScenario(definition) };
}

/** Matches an annotation (`story.note`) that starts with the given text. For `isDecisive`. */
export const isNote =
  (beginning: string) =>
  (event: TraceEvent): boolean =>
    event.type === 'note' && event.text.startsWith(beginning);

/** Runs a scenario body on `quietNetwork`. The body records its own measurements. */
export type RunStory<S extends Story> = (run: (story: S) => Promise<void>) => Promise<void>;

/** A series of runs whose results form a table, for questions that one run can't answer. */
export type Experiment<S extends Story = Story> = Pick<
  Play,
  'id' | 'opening' | 'question' | 'choices' | 'correct' | 'answer'
> & {
  /** A parameter that the reader can change before rerunning the experiment. */
  readonly dial?: ExperimentParameter;
  /** Columns to plot against the first column, if a chart would help. */
  readonly curves?: readonly string[];
  /** Returns the header row and the data rows. `dial` defaults to the parameter's `value`. */
  measure(runStory: RunStory<S>, dial?: number): Promise<readonly (readonly string[])[]>;
};

/** An experiment's numeric parameter, with its allowed values and its default. */
export type ExperimentParameter = {
  readonly name: string;
  readonly values: readonly number[];
  readonly value: number;
};

/** Wraps one run of an experiment in a scenario that is worth no points. */
export const createExperimentScenario = (
  { id }: Experiment,
  run: (story: Story) => Promise<void>,
): Scenario => createScenario({ id, step: 'A1', run });

/** Throws if an experiment's run didn't pass, which makes its measurements invalid. */
export function assertExperimentPassed({ id }: Experiment, outcome: RunOutcome): void {
  const { verdict, violation, error = '' } = outcome;
  if (verdict !== 'pass') throw new Error(`${id}: ${violation?.text ?? error}`);
}

/** Type-checks an experiment against its lab's `Story` subclass. */
export const defineExperiment = <S extends Story>(experiment: Experiment<S>): Experiment =>
  experiment as unknown as Experiment;
