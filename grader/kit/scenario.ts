import type { DiskDials, LinkDials, Millis, Plain } from '#harness';
import type { Story } from './story.ts';
import type { Cases } from './cases.ts';
import type { Costs } from './costs.ts';

/** A `crash`, or a message that is `lost`, duplicated (`again`) or delayed (`late`). */
export type ExploredFaultKind = 'lost' | 'again' | 'late' | 'crash';

/**
 * A test that runs in the simulator, once per random seed. Its ID is its file name. `run` starts
 * nodes and injects faults, while the grader checks the lab's *rules* (invariants) on every event.
 * @example
 *   export default defineScenario({
 *     title: 'three servers commit a command.', steps: ['B3'], points: 5,
 *     async run(story) { story.startServers(3); expect(await story.commit('a')).toBe(true); },
 *   });
 */
export type Scenario = {
  /**
   * The assignment steps that the scenario tests, such as ['A2', 'A5']. It should start passing
   * when the first step is done. A bug in one of the other steps can make it fail again.
   */
  readonly steps: readonly [string, ...string[]];
  /**
   * An earlier step whose work this scenario tests, because it couldn't be tested until now. A
   * report names that step, and its hints come first. It doesn't affect the rules or the score.
   */
  readonly earlierStep?: string;
  readonly points: number;
  /** The behavior being tested, as a statement that can be true or false. */
  readonly title: string;
  /** The section of the course notes to read, such as '05-exactly-once#keep-the-answer'. */
  readonly note: string;
  readonly cites?: string; // A paper or other source that the scenario is based on.
  /** 'story' is a scripted test, run with few seeds. 'swarm' is randomized and run with many. */
  readonly shape: 'story' | 'swarm';
  /** How many seeds to run with. Defaults to the lab's setting for this `shape`. */
  readonly seeds?: number;
  /**
   * Coverage conditions, such as `{ lost: 'a reply was lost' }`. Call `story.witness('lost')` when
   * one occurs. The scenario earns its points only if each occurs with at least one seed.
   */
  readonly witnesses: Readonly<Record<string, string>>;
  /** Situations that only some seeds test. `run` asks for each with `story.isCase`. */
  readonly cases?: Cases;
  /** IDs of rules to check in addition to the lab's default rules for these `steps`. */
  readonly extraRules?: readonly string[];
  /** Also checks all efficiency rules. Off by default in built-in scenarios. */
  readonly checksEfficiency?: boolean;
  /**
   * Whether to run the lab's final check after `run`. The check ends all faults, then verifies that
   * the system responds and hasn't lost data. On by default, except in a student's own test.
   */
  readonly finalCheck?: boolean | { readonly skip: string };
  /**
   * Whether to vary unspecified settings, such as the group size, from seed to seed. On by
   * default, except in a student's own test.
   */
  readonly variesSetup?: boolean;
  /** IDs of rules that don't apply to this scenario. Give the reason in a comment. */
  readonly ignoredRules?: readonly string[];
  /**
   * Fault kinds to inject systematically: the grader reruns the first seed with one fault at a
   * time, such as dropping each message in turn. List only kinds that `steps[0]` must tolerate.
   */
  readonly explores?: readonly ExploredFaultKind[];
  /** Parameters for rules, such as budgets. */
  readonly options?: Readonly<Record<string, Plain>>;
  /** Metrics that `story.measure` records. Reports show them even if the scenario passes. */
  readonly costs?: Costs;
  readonly network?: Partial<LinkDials>;
  readonly disk?: Partial<DiskDials>;
  readonly limits?: { readonly time?: Millis; readonly events?: number };
  /** The test body. `story` is the lab's scenario API; `ScenarioOf` supplies its type. */
  run(story: never): Promise<void>;
};

export type ScenarioOf<S extends Story> = Omit<Scenario, 'run'> & { run(story: S): Promise<void> };

/** Fills in the fields that any scenario may leave out, whether it's in a lab or in a suite. */
export function completeScenario<T extends Partial<Scenario>>(
  scenario: T,
): T & Pick<Scenario, 'note' | 'shape' | 'witnesses'> {
  const { note = '', shape = 'story', witnesses = {} } = scenario;
  return { ...scenario, note, shape, witnesses };
}

type Options = Pick<Scenario, 'checksEfficiency' | 'finalCheck' | 'variesSetup'>;

/** Fills in the options of a scenario in a suite or an added lab. */
export const applyCustomDefaults = ({
  checksEfficiency = true,
  finalCheck = true,
  variesSetup = true,
}: Options): Options => ({ checksEfficiency, finalCheck, variesSetup });

/** Fills in the options of a student's own test or a play, which runs exactly as it is written. */
export const applyPracticeDefaults = (options: Options): Options =>
  applyCustomDefaults({ finalCheck: false, variesSetup: false, ...options });

export const hasFinalCheck = ({ finalCheck = true }: Pick<Scenario, 'finalCheck'>): boolean =>
  finalCheck === true;

/** Returns the lab part that a scenario counts toward: 'B' if its first step is 'B2'. */
export const partOfScenario = (scenario: Pick<Scenario, 'steps'>): string =>
  scenario.steps[0].charAt(0);

/** Returns the latest step that a scenario tests within its own part. */
export const lastStepOf = (scenario: Pick<Scenario, 'steps'>): string =>
  scenario.steps
    .filter((step) => step.startsWith(partOfScenario(scenario)))
    .toSorted()
    .at(-1) ?? '';
