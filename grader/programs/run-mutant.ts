/** Grades a mutant (the solution with one deliberate bug), to check that scenarios catch it. */
import { finishGrade, grade, type SuitePool } from '../engine/parent/grade.ts';
import type { Implementation } from './implementations.ts';
import type { MutantDeclaration } from '../kit/mutant.ts';
import { UsageError } from '../util/usage-error.ts';
import type { GradedScenario, Verdict } from '../engine/parent/score/score.ts';
import type { Lab } from '../kit/manifest.ts';

/** A scenario that the mutant failed without violating a rule. This doesn't count as a kill. */
export type InconclusiveResult = { readonly id: string; readonly verdict: Verdict };

export type MutantResult = {
  readonly name: string;
  readonly declaration: MutantDeclaration;
  /** The scenarios that killed the mutant, in manifest order, each with the violated rule. */
  readonly killers: readonly {
    readonly id: string;
    readonly rule: string;
    /** The text of the violation and of each event that it cites as proof. */
    readonly texts: readonly string[];
    readonly seed: number;
  }[];
  readonly inconclusive: readonly InconclusiveResult[];
};

/** Takes the place of a rule ID when a mutant exceeds the time or memory limit. */
export const RESOURCE_LIMIT = 'hung';

/**
 * Decides whether a scenario *kills* a mutant, and if so, returns the violated rule. Losing points
 * isn't enough: a correct program can miss a witness (coverage condition) too.
 */
export function findKillingRule({ verdict, failure }: GradedScenario): string | undefined {
  if (verdict === 'hung') return RESOURCE_LIMIT;
  return verdict === 'fail' ? failure?.violation?.rule : undefined;
}

export const listInconclusive = (rows: readonly GradedScenario[]): InconclusiveResult[] =>
  rows
    .filter((row) => row.verdict !== 'pass' && findKillingRule(row) === undefined)
    .map(({ id, verdict }) => ({ id, verdict }));

function listViolationTexts({ failure }: GradedScenario): string[] {
  const { text = '', proof = [] } = failure?.violation ?? {};
  return [text, ...proof.map((event) => event.text)];
}

/** Runs a mutant against the given scenarios, or all of them. `seedKey` varies the seeds. */
export async function runMutant(
  pool: SuitePool,
  lab: Lab,
  mutant: Implementation & { readonly declaration: MutantDeclaration },
  scenarios: readonly string[] | 'all',
  seedKey: string,
): Promise<MutantResult & { readonly broken: readonly GradedScenario[] }> {
  const only = scenarios === 'all' ? undefined : scenarios;
  const { rows, buildErrors } = await finishGrade(
    grade({ target: { lab }, entry: mutant.entry, seedKey, only }, pool),
  );
  if (buildErrors)
    throw new UsageError(`The mutant ${mutant.name} cannot be read: ${buildErrors.join(' ')}`);
  const killers = rows.flatMap((row) => {
    const rule = findKillingRule(row);
    const seed = row.failure?.seed?.number ?? 0;
    return rule === undefined ? [] : [{ id: row.id, rule, texts: listViolationTexts(row), seed }];
  });
  const broken = rows.filter(({ verdict }) => verdict === 'broken');
  const { name, declaration } = mutant;
  return { name, declaration, killers, inconclusive: listInconclusive(rows), broken };
}

export function compareWithDeclaration({ declaration, killers }: MutantResult): {
  /** Whether every scenario in `declaration.killers` killed the mutant. */
  killed: boolean;
  /** Whether the first scenario in `declaration.killers` reported the expected rule. */
  matchesRule: boolean;
} {
  const first = killers.find(({ id }) => id === declaration.killers[0]);
  return {
    killed: declaration.killers.every((id) => killers.some((killer) => killer.id === id)),
    matchesRule: first?.rule === declaration.rule,
  };
}
