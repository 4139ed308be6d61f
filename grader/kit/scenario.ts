import type { DiskDials, LinkDials, Millis, Plain } from '#harness';
import type { Story } from './story.ts';
import type { Costs } from './costs.ts';

/** What can go wrong once in a short story: with a message, or with a node. */
export type FaultKind = 'lost' | 'again' | 'late' | 'crash';

/** A story with a claim for a title. The file's name is its id. */
export type Scenario = {
  /**
   * The steps of the assignment that it shows, e.g. ['A2', 'A5']. It passes as soon as the first of
   * them is done, and not before; a mistake in one of the others can break it again.
   */
  readonly steps: readonly [string, ...string[]];
  readonly points: number;
  /** A claim that could be false. */
  readonly title: string;
  /** Where the notes explain what is asked: page and heading, '05-exactly-once#keep-the-answer'. */
  readonly note: string;
  readonly cites?: string;
  /** Stories run at few seeds, swarms at many: the manifest says how many. */
  readonly shape: 'story' | 'swarm';
  /** Instead of the manifest's number: fewer for a swarm that finds no bug that others miss. */
  readonly seeds?: number;
  /** What must have happened at some seed, or the scenario has shown nothing: name → sentence. */
  readonly witnesses: Readonly<Record<string, string>>;
  /** Rules asked for by name, beyond those that every scenario of the part checks. */
  readonly extraRules?: readonly string[];
  /** Whether pacing rules apply without being listed. The default in suites, tests and plays. */
  readonly checksPacing?: boolean;
  /** Rules that this world makes meaningless, with the reason in a comment. */
  readonly ignoredRules?: readonly string[];
  /**
   * A grade also tells its first seed with each of these faults alone: each message lost, say. Only
   * faults that its first step already asks for: a program that is correct so far is never refused.
   */
  readonly explores?: readonly FaultKind[];
  /** Numbers that rules ask for, e.g. budgets. */
  readonly options?: Readonly<Record<string, Plain>>;
  /** What the story measures with `story.measure`. A report shows it also for a pass. */
  readonly costs?: Costs;
  readonly network?: Partial<LinkDials>;
  readonly disk?: Partial<DiskDials>;
  readonly limits?: { readonly time?: Millis; readonly events?: number };
  /** Drives the run. The lab's rules check every event; a suite's scenario may also assert. */
  run(story: never): Promise<void>;
};

export type ScenarioOf<S extends Story> = Omit<Scenario, 'run'> & { run(story: S): Promise<void> };

/** The part of a step: 'B2' belongs to 'B'. */
export const partOfScenario = (scenario: Pick<Scenario, 'steps'>): string =>
  scenario.steps[0].charAt(0);

/** The last step of its part that a scenario asks for: what comes later is not asked yet. */
export const lastStepOf = (scenario: Pick<Scenario, 'steps'>): string =>
  scenario.steps
    .filter((step) => step.startsWith(partOfScenario(scenario)))
    .toSorted()
    .at(-1) ?? '';
