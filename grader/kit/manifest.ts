/** The schema of a lab's manifest. A lab has parts (A to E), which have steps (A1, A2…). */
import * as z from 'zod';
import { createSteps } from './create-steps.ts';
import { describeIssue } from './describe-issue.ts';

export const Step = z.strictObject({
  id: z.string().regex(/^[A-E]\d$/, 'expected a step ID from A1 to E9'),
  title: z.string(),
  /** Faults that the program must list in `claim.survives`, or the step counts as not started. */
  claims: z.array(z.string()).readonly().optional(),
});

const WrittenPart = z.strictObject({
  id: z.string().regex(/^[A-E]$/, 'expected a letter from A to E'),
  title: z.string(),
  points: z.int().positive(),
  /** The estimated time, such as `3` or `'2-3'`. */
  hours: z.union([z.string(), z.number()], "expected a time such as '2-3'").default(''),
  /** The files that the student edits in this part. */
  files: z.array(z.string()),
  /** The steps, or just their titles. By default, the part is a single step. */
  steps: z
    .union(
      [z.array(z.string()).max(9), z.array(Step)],
      "expected up to nine titles, such as ['retry']",
    )
    .optional(),
  /** Scenario IDs, in the order in which they are run and reported. */
  scenarios: z.array(z.string()),
  /**
   * IDs of scenarios that are worth no points, such as new checks that haven't been soaked yet.
   * The second look and `soak` run them, but grading never does.
   */
  unscored: z.array(z.string()).default([]),
  /** The numbers of this part's questions in notes/questions.md, which are consecutive. */
  questions: z.array(z.string()).default([]),
  /** The level of the website's game that illustrates this part's main idea. */
  level: z.string().optional(),
  /** An optional extra part, which doesn't count toward the 100 points or affect the exit code. */
  challenge: z.boolean().default(false),
  /**
   * Set for a challenge that improves existing code. A program that hasn't started it may break a
   * rule instead of reaching a `todo`.
   */
  canFailUnstarted: z.boolean().optional(),
  /** Whether the part stands alone. If so, it's suggested only once the student has started it. */
  independent: z.boolean().default(false),
  /**
   * The parts or steps of earlier labs that this part depends on, including transitive
   * dependencies, by lab ID: `{ lab3: ['A', 'E3'] }`. If the student's earlier lab isn't that far
   * along, the reference solution is used instead.
   */
  needs: z.record(z.string(), z.array(z.string())).default({}),
});

export const Part = WrittenPart.transform(({ hours, steps, ...part }) => {
  const written = steps ?? [part.title];
  const hasTitles = written.every((step) => typeof step === 'string');
  const numbered: Step[] = hasTitles ? createSteps(part.id, ...written) : (written as Step[]);
  return { ...part, hours: String(hours), steps: numbered };
});

const Manifest = z.strictObject({
  id: z.string().regex(/^lab\d$/, 'expected lab and one digit'),
  folder: z.string(),
  /**
   * A warning for later labs that build on this one, about behavior that is legal but surprising.
   */
  caveat: z.string().exactOptional(),
  title: z.string(),
  /** An elective is excluded from totals, and is suggested only to students who have started it. */
  elective: z.boolean().default(false),
  /** Set if a newcomer can begin with this lab: who it suits, and the section to read first. */
  wayIn: z.strictObject({ audience: z.string(), anchor: z.string() }).exactOptional(),
  /** Lets handouts and sites include the solution of a lab that you have added. */
  releasesSolution: z.boolean().default(false),
  /** Students design the protocol, so runs of the reference solution aren't comparable. */
  hasOwnProtocol: z.boolean().default(false),
  /** The default seed counts of scripted (`story`) and randomized (`swarm`) scenarios. */
  seeds: z
    .strictObject({ story: z.int().positive().default(8), swarm: z.int().positive().default(20) })
    .prefault({}),
  /**
   * The template for a new suite: a scenario, and a mutant (buggy solution) that fails it. In labs
   * where students write rules, `start` names a folder of starter files to copy on top. The
   * default is the lab's first scenario.
   */
  example: z
    .strictObject({
      scenario: z.string(),
      mutant: z.string().optional(),
      start: z.string().optional(),
    })
    .optional(),
  /** Provided files in the lab's folder that students must not change. */
  given: z.array(z.string()).default(['types.ts', 'index.ts']),
  parts: z.array(Part).min(1, 'expected at least one part'),
  /** Two costs of one scenario that the website plots against each other. */
  plot: z.strictObject({ scenario: z.string(), x: z.string(), y: z.string() }).optional(),
  /**
   * Functions that students add from scratch, by step ID. The starter code has no stubs for them.
   */
  addedFunctions: z.record(z.string(), z.string()).default({}),
  /**
   * Tests for the `addedFunctions` of this lab's dependencies. A node that starts with `config`
   * must reach the step's `todo` if the function is missing.
   */
  trials: z.array(z.object({ lab: z.string(), step: z.string(), config: z.json() })).optional(),
  /**
   * Maps a file name to a function that appears only in this lab's version of the file. If a file
   * is submitted without its folder and its name is ambiguous, this tells us which lab it's for.
   */
  identifyingFunctions: z.record(z.string(), z.string()).default({}),
  /**
   * Replacement code for each name that index.ts imports from a challenge's files. It's needed
   * because puzzles (buggy solutions for `npm run fix`) don't include those files.
   */
  puzzleExports: z.record(z.string(), z.string()).optional(),
  /** Maps old rule IDs, as found in older reports and saved failures, to current IDs. */
  renamedRules: z.record(z.string(), z.string()).default({}),
});

export type Step = z.infer<typeof Step>;
export type Part = z.infer<typeof Part>;
type ParsedManifest = z.infer<typeof Manifest>;
export type Lab = ParsedManifest & {
  readonly example: NonNullable<ParsedManifest['example']>;
  /** The labs that this lab depends on, in course order. */
  readonly lower: readonly Lab[];
  /** Steps that aren't graded because the handout's suite drops all their scenarios. */
  readonly ungradedSteps?: readonly string[];
};
/** A lab's manifest as written, before defaults are applied. */
export type LabManifest = z.input<typeof Manifest>;

/** A mistake in a lab's `lab.ts`. The message names the file and the field. */
export class ManifestError extends Error {
  override readonly name = 'ManifestError';
}

const findRepeated = (ids: readonly string[]): string | undefined =>
  ids.find((id, i) => ids.indexOf(id) < i);

/** Finds a mistake that the schema can't see, because it involves several fields or labs. */
function findConflict(lab: ParsedManifest, earlier: readonly Lab[]): string | undefined {
  const { id, parts } = lab;
  if (earlier.some((other) => other.id === id)) return `id: there is already a ${id}`;
  const part = findRepeated(parts.map((other) => other.id));
  if (part !== undefined) return `parts: there are two parts ${part}`;
  const scenario = findRepeated(parts.flatMap(({ scenarios }) => scenarios));
  return scenario === undefined ? undefined : `scenarios: ${scenario} is listed twice`;
}

/** @throws ManifestError */
function parseManifest(manifest: LabManifest, earlier: readonly Lab[]): ParsedManifest {
  const { data, error } = Manifest.safeParse(manifest, { reportInput: true });
  const problem = data ? findConflict(data, earlier) : describeIssue(error);
  if (data && problem === undefined) return data;
  const folder = manifest?.folder ?? `${manifest?.id ?? 'lab'}*`;
  throw new ManifestError(`grader/labs/${folder}/lab.ts: ${problem}.`);
}

/**
 * Validates the manifests and resolves the dependencies between labs. If a handout contains only
 * electives, they are treated as required labs.
 * @throws ManifestError
 */
export function createLabs(
  manifests: readonly LabManifest[],
  isInStudentCopy: (lab: LabManifest) => boolean = () => true,
): Lab[] {
  const hasRequiredLab = manifests.some((lab) => isInStudentCopy(lab) && !lab.elective);
  const labs: Lab[] = [];
  for (const manifest of manifests) {
    const lab = parseManifest(manifest, labs);
    const { example = { scenario: lab.parts.flatMap(({ scenarios }) => scenarios)[0] ?? '' } } =
      lab;
    const lower = labs.filter(({ id }) => lab.parts.some(({ needs }) => needs[id] !== undefined));
    labs.push({ ...lab, example, lower, elective: lab.elective && hasRequiredLab });
  }
  return labs;
}

export const scenarioIds = (lab: Lab): readonly string[] =>
  lab.parts.flatMap((part) => part.scenarios);

/** Like `scenarioIds`, but includes the unscored scenarios. */
export const allScenarioIds = (lab: Lab): readonly string[] =>
  lab.parts.flatMap((part) => [...part.scenarios, ...part.unscored]);

export { findPartOfScenario } from './find-part-of-scenario.ts';

/** What to grade: a whole lab, one part, one step, or a sum of parts and steps. */
export type GradeTarget = {
  readonly lab: Lab;
  readonly part?: Part;
  readonly step?: string;
  /** The IDs of a sum's parts and steps, such as `A` and `B1`. */
  readonly pieces?: readonly string[];
};
