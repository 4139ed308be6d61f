/** What a suite says of itself in its `lab.ts`, and the types of its rules. */
import * as z from 'zod';

/** What `rules/index.ts` of a suite is written with. `#harness` has the types of the events. */
export type { Evidence, Monitor, MonitorContext, Rule, RuleBook } from './monitor.ts';

/** What students may see of a scenario: all that a report says, its claim alone, or nothing. */
export const Visibility = z.enum(['everything', 'claim', 'nothing']);
export type Visibility = z.infer<typeof Visibility>;

const ScenarioId = z
  .string()
  .regex(/^[a-z0-9][a-z0-9-]*$/, 'an id has small letters, digits and -');

export const SuiteManifest = z.strictObject({
  /** The lab that it grades. */
  lab: z.string().regex(/^lab\d$/, 'it is the id of a lab, as in npm run grade lab1'),
  /** The files of `scenarios/`, by the part of the lab that they belong to. */
  parts: z
    .record(z.string().regex(/^[A-E]$/, 'a part is one letter'), z.array(ScenarioId))
    .default({}),
  /** Also run the lab's built-in scenarios, with one report and one total. */
  withCourse: z.boolean().default(false),
  /** Overrides the points of these scenarios. */
  points: z.record(ScenarioId, z.int().nonnegative()).default({}),
  /** Built-in scenarios to leave out. */
  drop: z.array(ScenarioId).default([]),
  /** Folders in the suite with correct programs, which replace the course's solution. */
  references: z
    .array(
      z.string().regex(/^(?!.*\.\.)(\.\/)?[^./\\:][^\\:]*$/, 'expected a folder inside the suite'),
    )
    .default([]),
  /** What students see of the suite's own scenarios. */
  shows: Visibility.default('everything'),
  /** Scenarios of which students see more than of the others, or less. */
  showsFor: z.record(ScenarioId, Visibility).default({}),
  /** At how many seeds a scenario runs; those of the lab unless said. */
  seeds: z
    .strictObject({ story: z.int().positive(), swarm: z.int().positive() })
    .partial()
    .default({}),
});
export type SuiteManifest = z.infer<typeof SuiteManifest>;

/** Checks the shape of a suite's manifest. */
export const defineSuite = (suite: z.input<typeof SuiteManifest>): z.input<typeof SuiteManifest> =>
  suite;
