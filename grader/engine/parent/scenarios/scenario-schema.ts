/**
 * Validates the scenario files of suites and labs at run time, since they might not have been
 * type-checked. See `Scenario` in kit/scenario.ts and `Cost` in kit/costs.ts for the fields.
 */
import fs from 'node:fs';
import * as z from 'zod';
import type { Scenario } from '../../../kit/scenario.ts';
import { describeIssue } from '../../../kit/describe-issue.ts';
import type { LabKit } from '../../../kit/lab-kit.ts';
import type { Lab, Part } from '../../../kit/manifest.ts';

const KnownCostSchema = z.strictObject({
  protocol: z.string().min(1),
  part: z.string(),
  unclaimed: z.array(z.string()), // The faults that the protocol doesn't tolerate.
  value: z.number(),
});

const CostSchema = z.strictObject({
  title: z.string().min(1),
  unit: z.string().optional(),
  limit: z.number().optional(),
  reference: z.number().optional(), // The reference solution's cost.
  known: z.array(KnownCostSchema).optional(), // The costs of known protocols, for comparison.
});

const NetworkSchema = z
  .looseObject({
    latency: z.looseObject(
      { kind: z.string() },
      "write latency as { kind: 'uniform', min: 1, max: 20 }",
    ),
  })
  .partial();

/** The fields that the grader reads before running a scenario. Others aren't validated here. */
const ScenarioSchema = z.looseObject({
  steps: z.array(z.string(), "expected a list such as ['A2']").min(1),
  earlierStep: z
    .string()
    .regex(/^[A-Z]\d+$/, "expected a step such as 'A1'")
    .optional(),
  points: z.int().nonnegative(),
  title: z.string().min(1),
  note: z.string().optional(),
  shape: z.enum(['story', 'swarm']).optional(), // Scripted or randomized.
  seeds: z.int().positive().optional(),
  checksEfficiency: z.boolean().optional(),
  finalCheck: z
    .union(
      [z.boolean(), z.strictObject({ skip: z.string().min(1) })],
      "expected true, false or { skip: 'the reason' }",
    )
    .optional(),
  variesSetup: z.boolean().optional(),
  // The faults to inject one at a time. `again` duplicates a message.
  explores: z.array(z.enum(['lost', 'again', 'late', 'crash'])).optional(),
  costs: z.record(z.string(), CostSchema).optional(),
  witnesses: z.record(z.string(), z.string()).optional(), // Coverage conditions.
  network: NetworkSchema.optional(),
  run: z.custom<Scenario['run']>((run) => typeof run === 'function', 'expected a function'),
});

export type ScenarioProblem = { readonly line?: number; readonly text: string };

function findFieldLine(file: string, field: string): number | undefined {
  const lines = fs.readFileSync(file, 'utf8').split('\n');
  const index = lines.findIndex((line) => new RegExp(`^\\s*(async )?${field}\\b`).test(line));
  return index < 0 ? undefined : index + 1;
}

const createProblem = (file: string, field: PropertyKey, text: string): ScenarioProblem => {
  const line = findFieldLine(file, String(field));
  return { ...(line !== undefined && { line }), text };
};

function findSchemaProblem(
  file: string,
  exported: unknown,
  schema: z.ZodType,
): ScenarioProblem | undefined {
  const { error } = schema.safeParse(exported, { reportInput: true });
  if (!error) return undefined;
  const text = describeIssue(error);
  return createProblem(file, /^\w*/.exec(text)?.[0] ?? '', text);
}

function findStepProblem(
  file: string,
  { steps, earlierStep = '' }: Scenario,
  part: Part,
): ScenarioProblem | undefined {
  const ids = part.steps.map(({ id }) => id);
  if (earlierStep >= steps[0])
    return createProblem(file, 'earlierStep', `earlierStep: expected a step before ${steps[0]}`);
  if (ids.includes(steps[0])) return undefined;
  const text = `steps: the first must be a step of part ${part.id}, which has ${ids.join(', ')}`;
  return createProblem(file, 'steps', text);
}

/** Validates the default export of a suite's scenario, and returns the first problem, if any. */
export function findScenarioProblem(
  file: string,
  exported: unknown,
  part: Part,
): ScenarioProblem | undefined {
  if (exported === undefined)
    return { text: 'it exports no scenario: write export default defineScenario({ … })' };
  return (
    findSchemaProblem(file, exported, ScenarioSchema) ??
    findStepProblem(file, exported as Scenario, part)
  );
}

/** Also rejects unknown fields, and the IDs of rules and steps that the lab doesn't have. */
function createStrictSchema(kit: LabKit, stepIds: readonly string[]): z.ZodType {
  const listOf = (ids: readonly string[]) =>
    z.array(
      z.enum(ids, `expected one of ${ids.join(', ')}`),
      `expected a list such as ['${ids[0]}']`,
    );
  const ruleIds = listOf(kit.rules.rules.map(({ id }) => id)).optional();
  const positive = z.number().positive().optional();
  const chance = z.number().min(0).max(1).optional();
  return z.strictObject({
    ...ScenarioSchema.shape,
    steps: listOf(stepIds).min(1),
    earlierStep: z.enum(stepIds, `expected one of ${stepIds.join(', ')}`).optional(),
    extraRules: ruleIds,
    ignoredRules: ruleIds,
    cites: z.string().optional(),
    cases: z.record(z.string(), z.unknown()).optional(),
    options: z.record(z.string(), z.unknown()).optional(),
    network: NetworkSchema.extend({ loss: chance, duplication: chance }).optional(),
    disk: z.strictObject({ latency: z.number().optional(), bandwidth: positive }).optional(),
    limits: z.strictObject({ time: positive, events: positive }).optional(),
  });
}

/** Like `findScenarioProblem`, for a scenario that the lab's manifest lists. */
export function findLabScenarioProblem(
  file: string,
  scenario: Scenario,
  { lab, part, kit }: { readonly lab: Lab; readonly part: Part; readonly kit: LabKit },
): ScenarioProblem | undefined {
  const stepIds = lab.parts.flatMap(({ steps }) => steps.map(({ id }) => id));
  const schema = kit.isStrict ? createStrictSchema(kit, stepIds) : ScenarioSchema;
  return findSchemaProblem(file, scenario, schema) ?? findStepProblem(file, scenario, part);
}
