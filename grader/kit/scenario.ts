import type { DiskDials, LinkDials, Millis, Plain } from '#harness';
import type { Story } from './story.ts';
import type { Costs } from './costs.ts';

/** A single fault to explore: a lost, duplicated or delayed message, or a crash. */
export type ExploredFaultKind = 'lost' | 'again' | 'late' | 'crash';

/** A test that runs in the simulator. Its ID is its file name. */
export type Scenario = {
  /**
   * The assignment steps that the scenario tests, such as ['A2', 'A5']. It should start passing
   * when the first step is done. A bug in one of the other steps can make it fail again.
   */
  readonly steps: readonly [string, ...string[]];
  readonly points: number;
  /** The behavior being tested, as a statement that can be true or false. */
  readonly title: string;
  /** The relevant section of the notes, such as '05-exactly-once#keep-the-answer'. */
  readonly note: string;
  readonly cites?: string;
  /** A story is scripted and runs with few seeds. A swarm is randomized and runs with many. */
  readonly shape: 'story' | 'swarm';
  /** Overrides the manifest's seed count, for example to run a low-yield swarm less often. */
  readonly seeds?: number;
  /** Coverage conditions, as name → description. Each must be reached with at least one seed. */
  readonly witnesses: Readonly<Record<string, string>>;
  /** IDs of rules to check in addition to the default rules of the scenario's part. */
  readonly extraRules?: readonly string[];
  /** Also checks all efficiency rules (`Rule.isPacing`). The default in suites, tests and plays. */
  readonly checksPacing?: boolean;
  /** IDs of rules that don't apply to this scenario. Give the reason in a comment. */
  readonly ignoredRules?: readonly string[];
  /**
   * The grader reruns the first seed with one such fault at a time, for example dropping each
   * message in turn. List only faults that the first of `steps` must already tolerate.
   */
  readonly explores?: readonly ExploredFaultKind[];
  /** Parameters for rules, such as budgets. */
  readonly options?: Readonly<Record<string, Plain>>;
  /** The costs that `story.measure` records. Reports show them even if the scenario passes. */
  readonly costs?: Costs;
  readonly network?: Partial<LinkDials>;
  readonly disk?: Partial<DiskDials>;
  readonly limits?: { readonly time?: Millis; readonly events?: number };
  /** Drives the run. The lab's rules check every event; a suite's scenario may also assert. */
  run(story: never): Promise<void>;
};

export type ScenarioOf<S extends Story> = Omit<Scenario, 'run'> & { run(story: S): Promise<void> };

/** Returns the part of a scenario's first step, such as 'B' for 'B2'. */
export const partOfScenario = (scenario: Pick<Scenario, 'steps'>): string =>
  scenario.steps[0].charAt(0);

/** Returns the latest step that a scenario tests within its own part. */
export const lastStepOf = (scenario: Pick<Scenario, 'steps'>): string =>
  scenario.steps
    .filter((step) => step.startsWith(partOfScenario(scenario)))
    .toSorted()
    .at(-1) ?? '';
