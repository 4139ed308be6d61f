/** What the manifest says of a lab, its parts and their steps. */
import * as z from 'zod';

export const Step = z.strictObject({
  id: z.string().regex(/^[A-E]\d$/),
  title: z.string(),
  /** The step is not started until a program claims to survive all of these faults. */
  claims: z.array(z.string()).readonly().optional(),
});

export const Part = z.strictObject({
  id: z.string().regex(/^[A-E]$/),
  title: z.string(),
  points: z.int().positive(),
  hours: z.string(),
  /** What the student writes for it. */
  files: z.array(z.string()),
  steps: z.array(Step),
  /** In the order in which they are run and shown. */
  scenarios: z.array(z.string()),
  /** The level of the site's game in which a program lacks its idea. */
  level: z.string().optional(),
  /** Counts neither in the 100 nor in the exit code. */
  challenge: z.boolean().default(false),
  /** It needs no other part, and only those who have begun it are told to go on with it. */
  independent: z.boolean().default(false),
  /**
   * What it needs of the labs that it stands on, parts or steps by the id of the lab: `{ lab3:
   * ['A', 'E3'] }`. What those labs need of each other is listed too. Where the student has not
   * written one of them so far, the reference takes its place.
   */
  needs: z.record(z.string(), z.array(z.string())).default({}),
});

const Manifest = z.strictObject({
  id: z.string().regex(/^lab\d$/),
  folder: z.string(),
  title: z.string(),
  /** It counts in no total, and only those who have begun it are told to go on with it. */
  elective: z.boolean().default(false),
  /** Students design the protocol, so a run of the solution says nothing about one of theirs. */
  hasOwnProtocol: z.boolean().default(false),
  /** How many seeds the default grade runs. */
  seeds: z.strictObject({ story: z.int().positive(), swarm: z.int().positive() }),
  /**
   * What a new suite begins with: the scenario kills the mutant. If students write rules in this
   * lab, `start` is a folder in its grading folder, whose files are written on top of these.
   */
  example: z.strictObject({
    scenario: z.string(),
    mutant: z.string(),
    start: z.string().optional(),
  }),
  /** Files of the lab's folder that are given, and not to be changed. */
  given: z.array(z.string()),
  parts: z.array(Part),
  /** Two costs of a scenario, which the site plots against each other. */
  plot: z.strictObject({ scenario: z.string(), x: z.string(), y: z.string() }).optional(),
  /**
   * Functions that a lab has only after a step, by the id of the step: no `todo` shows that they
   * are missing.
   */
  addedFunctions: z.record(z.string(), z.string()).default({}),
  /**
   * Files whose names a student may also give to a file of their own in another lab, and the
   * function that each has only in this lab. It tells whose a file is that was handed in loose.
   */
  identifyingFunctions: z.record(z.string(), z.string()).default({}),
  /** Code for what index.ts asks for, if the solution has it only in a file of a challenge. */
  puzzleExports: z.record(z.string(), z.string()).optional(),
  /** Former ids of rules, as older reports and saved failures have them, and the present ones. */
  renamedRules: z.record(z.string(), z.string()).default({}),
});

export type Step = z.infer<typeof Step>;
export type Part = z.infer<typeof Part>;
export type Lab = z.infer<typeof Manifest> & {
  /** The labs that its parts need, in the order of the course. */
  readonly lower: readonly Lab[];
};
/** A lab as its folder declares it. */
export type LabManifest = z.input<typeof Manifest>;

/**
 * Checks the manifests, and gives each lab the earlier ones that it stands on. In a handout of
 * nothing but electives, they are the course, and count like any other lab.
 */
export function createLabs(
  manifests: readonly LabManifest[],
  isHandedOut: (lab: LabManifest) => boolean = () => true,
): Lab[] {
  const hasRequiredLab = manifests.some((lab) => isHandedOut(lab) && !lab.elective);
  const labs: Lab[] = [];
  for (const lab of z.array(Manifest).parse(manifests)) {
    const lower = labs.filter(({ id }) => lab.parts.some(({ needs }) => needs[id] !== undefined));
    labs.push({ ...lab, lower, elective: lab.elective && hasRequiredLab });
  }
  return labs;
}

export const scenarioIds = (lab: Lab): readonly string[] =>
  lab.parts.flatMap((part) => part.scenarios);

/** Which scenarios: a lab, a part of it, or a step. */
export type GradeTarget = { readonly lab: Lab; readonly part?: Part; readonly step?: string };
