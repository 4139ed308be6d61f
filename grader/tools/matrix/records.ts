/** Reads and writes the records of a lab's mechanical mutants, in `mutants/mechanical/`. */
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { displayPath, mutantFolder } from '../../course/paths.ts';
import { writeFileAtomic } from '../../util/write-file-atomic.ts';
import { UsageError } from '../../util/usage-error.ts';
import { TERMINATION_RULE } from '../../engine/run/verdict.ts';
import { RESOURCE_LIMIT } from '../../programs/run-mutant.ts';
import { NO_THROW } from '../../kit/monitor.ts';
import { loadKit } from '../../labs/run-scenario.ts';
import { scenarioIds, type Lab } from '../../labs/index.ts';

/** How a mutant was caught: the scenario (`by`), the seed and the rule (see `findKillingRule`). */
const Kill = z.object({ by: z.string(), seed: z.int().positive(), rule: z.string() });
export type Kill = z.infer<typeof Kill>;

/**
 * A mutant that survived seeds 1 to `seeds`. `runs` counts the runs that reached the mutated code,
 * and `on` is a hash of the code that was tested.
 */
const Survival = z.object({
  seeds: z.int(),
  runs: z.int(),
  on: z.string(),
  /** A scenario that the mutant fails without violating a rule. */
  inconclusive: z.object({ id: z.string(), verdict: z.string() }).optional(),
});
export type Survival = z.infer<typeof Survival>;

const Results = z.record(z.string(), z.union([Kill, Survival]));
/** Results by mutant ID, written by `npm run matrix`. */
export type Results = z.infer<typeof Results>;

const Explanations = z.record(
  z.string(),
  z.string().regex(/^harm(less|ful): \S[^\n]*$/, 'must begin with "harmless: " or "harmful: "'),
);
/** A one-line explanation for each surviving mutant, by ID. Maintainers write these. */
export type Explanations = z.infer<typeof Explanations>;

export const resultsFile = (lab: Lab): string =>
  path.join(mutantFolder(lab), 'mechanical/results.json');
export const explanationsFile = (lab: Lab): string =>
  path.join(mutantFolder(lab), 'mechanical/survivors.json');

/** @throws UsageError if the file is damaged */
function readRecord<T>(file: string, schema: z.ZodType<T>): T {
  try {
    return schema.parse(fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : {});
  } catch (error) {
    const [issue] = error instanceof z.ZodError ? error.issues : [];
    const why = issue ? `"${issue.path.join(' ')}": ${issue.message}` : (error as Error).message;
    throw new UsageError(`${displayPath(file)} cannot be read: ${why}`);
  }
}

export const isKill = (result: Kill | Survival | undefined): result is Kill =>
  result !== undefined && 'by' in result;

export const isHarmless = (explanation: string | undefined): boolean =>
  explanation?.startsWith('harmless') ?? false;

/** Drops any recorded kill with an unknown scenario or rule, so that the mutant is tested again. */
export async function dropInvalidKills(lab: Lab, results: Results): Promise<Results> {
  const scenarios = new Set(scenarioIds(lab));
  const labRules = (await loadKit(lab.id)).rules.rules.map(({ id }) => id);
  const rules = new Set([...labRules, NO_THROW, TERMINATION_RULE, RESOURCE_LIMIT]);
  const isValid = ({ by, rule }: Kill): boolean => scenarios.has(by) && rules.has(rule);
  const all = Object.entries(results);
  return Object.fromEntries(all.filter(([, result]) => !isKill(result) || isValid(result)));
}

export const readResults = (lab: Lab): Promise<Results> =>
  dropInvalidKills(lab, readRecord(resultsFile(lab), Results));

export const readExplanations = (lab: Lab): Explanations =>
  readRecord(explanationsFile(lab), Explanations);

/** Saves the results for `ids`, one per line to keep diffs readable. */
export function writeResults(lab: Lab, results: Results, ids: readonly string[]): void {
  const lines = ids
    .filter((id) => results[id])
    .map((id) => `${JSON.stringify(id)}: ${JSON.stringify(results[id])}`);
  writeFileAtomic(resultsFile(lab), `{\n${lines.join(',\n')}\n}\n`);
}
