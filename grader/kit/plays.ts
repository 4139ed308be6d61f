import type { LinkDials, TraceEvent } from '#harness';
import type { RunOutcome } from './lab-kit.ts';
import type { PlayFocus } from './play-focus.ts';
import type { Scenario, ScenarioOf } from './scenario.ts';
import type { Story } from './story.ts';

/** A tiny run to predict, to watch and to edit. */
export type Play = {
  /** What to type after --story. */
  readonly id: string;
  /** What will happen, in a sentence or two, before it does. */
  readonly opening: string;
  readonly question: string;
  /** What a reader can answer in a few words, in an order that does not give it away. */
  readonly choices: readonly string[];
  /** The one of them that this run bears out. */
  readonly correct: string;
  /** The first event that gives the answer away: the timeline stops before it. */
  readonly isDecisive: (event: TraceEvent) => boolean;
  readonly answer: string;
  /** Said instead of the answer when no rule is broken. */
  readonly answerIfFixed?: string;
  /** Where the program stands that its nodes run, if that is none of the lab's. */
  readonly program?: string;
  /** The solution with this one wrong decision, a file of the lab's mutants, is what it runs. */
  readonly misreading?: string;
  /**
   * The reference is the program of a student who is about to begin a later step, a file of the
   * lab's starting points: the solution does things that readers of this play do not know yet.
   */
  readonly startingPoint?: string;
  /** What a program does for a later step: readers of this play do not know it yet. */
  readonly isOfLaterStep?: (event: TraceEvent) => boolean;
  /** The nodes and events that it is about. Undefined: all. */
  readonly focus?: PlayFocus;
  readonly scenario: Scenario;
};

/** What the course calls the program that a play runs, unless that is the student's. */
export const courseProgramName = ({ misreading, startingPoint }: Play): string =>
  misreading ?? startingPoint ?? 'reference';

/** The events of a run that the reader of a play is to see. */
export const chooseShownEvents = (
  { isOfLaterStep = () => false }: Play,
  events: readonly TraceEvent[],
): TraceEvent[] => events.filter((event) => !isOfLaterStep(event));

/** ms that each message of a play takes. */
export const ONE_WAY_LATENCY = 5;

/** Nothing is lost: what goes wrong, the story does. */
export const quietNetwork: LinkDials = {
  latency: { kind: 'constant', value: ONE_WAY_LATENCY },
  loss: 0,
  duplication: 0,
};

/** A play as its author writes it down. */
export type PlayDefinition<S extends Story> = Omit<Play, 'scenario'> & {
  /** The step that it needs. Until a student has that green, it runs on the reference. */
  readonly step: string;
  /** Rules of a later step, where breaking them is what the play is about. */
  readonly extraRules?: readonly string[];
  /** Rules that its programs have nothing to do with. */
  readonly ignoredRules?: readonly string[];
  run(story: S): Promise<void>;
};

/** What a scenario of a play needs to know; the rest is for its reader. */
type ScenarioSource<S extends Story> = Pick<
  PlayDefinition<S>,
  'id' | 'step' | 'extraRules' | 'ignoredRules' | 'run'
>;

/** A story on a quiet network, which gives no points. */
function createScenario<S extends Story>(source: ScenarioSource<S>): Scenario {
  const { id, step, extraRules = [], ignoredRules = [], run } = source;
  const scenario: ScenarioOf<S> = {
    steps: [step],
    points: 0,
    title: `${id}, a play.`,
    note: '00-start-here',
    shape: 'story',
    witnesses: {},
    extraRules,
    checksPacing: true,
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

/** The play stops before the event that follows this note. */
export const isNote =
  (beginning: string) =>
  (event: TraceEvent): boolean =>
    event.type === 'note' && event.text.startsWith(beginning);

/** Tells a story on a quiet network. What it measures it keeps itself. */
export type RunStory<S extends Story> = (run: (story: S) => Promise<void>) => Promise<void>;

/** Many runs, with one row of a table for each: for questions that one run cannot answer. */
export type Experiment<S extends Story = Story> = Pick<
  Play,
  'id' | 'opening' | 'question' | 'choices' | 'correct' | 'answer'
> & {
  /** What a reader may set before it is measured again. */
  readonly dial?: Dial;
  /** The columns that a chart draws over the first one, if a chart says more than the table. */
  readonly curves?: readonly string[];
  /** The heading, and the rows. Unless it is said, the dial stands as its definition has it. */
  measure(runStory: RunStory<S>, dial?: number): Promise<readonly (readonly string[])[]>;
};

/** One number of an experiment, and what it can be. */
export type Dial = {
  readonly name: string;
  readonly values: readonly number[];
  readonly value: number;
};

/** A story of an experiment, as a scenario that asks nothing. */
export const createMeasurement = (
  { id }: Experiment,
  run: (story: Story) => Promise<void>,
): Scenario => createScenario({ id, step: 'A1', run });

/** @throws Error if what was measured cannot be believed */
export function assertMeasured({ id }: Experiment, outcome: RunOutcome): void {
  const { verdict, violation, error = '' } = outcome;
  if (verdict !== 'pass') throw new Error(`${id}: ${violation?.text ?? error}`);
}

/** Gives the stories of an experiment the words of its lab. */
export const defineExperiment = <S extends Story>(experiment: Experiment<S>): Experiment =>
  experiment as unknown as Experiment;
