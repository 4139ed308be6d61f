/** Runs an instrumented copy of the solution to find which runs each mutation could affect. */
import { studentHarness } from '#harness';
import { runWithFaults } from '../../engine/host/tasks/run-with-faults.ts';
import type { Seed } from '../../engine/protocol/messages.ts';
import { compileUnisolated } from '../../engine/language/evaluate.ts';
import { loadKit } from '../../labs/run-scenario.ts';
import { runOnce } from '../../engine/run/run.ts';
import type { SuiteEntry } from '../../engine/parent/scenarios/suite.ts';
import { UsageError } from '../../util/usage-error.ts';
import type { NodeProgram } from '../../kit/lab-kit.ts';
import type { Lab } from '../../labs/index.ts';
import { applyEdits } from './apply-edits.ts';
import { PROBES, type Mutation } from './find-mutations.ts';
import { bundleSolution, type Sources } from './mechanical-mutants.ts';

/** One run of the solution. */
export type ProbedRun = {
  readonly entry: SuiteEntry;
  readonly seed: Seed;
  readonly reached: ReadonlySet<Mutation>;
  readonly witnessed: readonly string[];
  /** CPU time in milliseconds. */
  readonly ms: number;
};

export type Probes = {
  reach(number: number): void;
  compare(number: number, left: number, operator: string, right: number): boolean;
};

export const createProbes = (reach: (number: number) => void): Probes => ({
  reach,
  compare(number, left, operator, right) {
    const isLess = left < right;
    const isGreater = left > right;
    // Swapping `<` and `<=` only matters when the operands are equal.
    if (isLess || isGreater) return operator.startsWith('<') === isLess;
    reach(number);
    return operator.endsWith('=') && left <= right;
  },
});

/** Adds a probe for each mutation, numbered by its index in `mutations`. */
export function addProbes(sources: Sources, mutations: readonly Mutation[]): Sources {
  const probesOf = (file: string) =>
    mutations.flatMap((one, number) => (one.file === file ? one.probe(number) : []));
  return new Map([...sources].map(([file, text]) => [file, applyEdits(text, probesOf(file))]));
}

export async function createProber(
  lab: Lab,
  sources: Sources,
  mutations: readonly Mutation[],
): Promise<(entry: SuiteEntry, seed: Seed) => Promise<ProbedRun>> {
  const kit = await loadKit(lab.id);
  const hits = new Uint8Array(mutations.length);
  const harness = { ...studentHarness, [PROBES]: createProbes((number) => (hits[number] = 1)) };
  const code = await bundleSolution(lab, addProbes(sources, mutations));
  const compiled = compileUnisolated(`const { ${PROBES} } = require('#harness');${code}`, harness);
  const program: NodeProgram = (life) => compiled.evaluate(life) as ReturnType<NodeProgram>;
  return async (entry, seed) => {
    hits.fill(0);
    const { scenario } = entry;
    const options = { kit, scenario, program, seed: seed.seed, studentLabs: [] };
    const before = process.cpuUsage();
    const faults = seed.number === 1 ? scenario.explores : undefined;
    const { verdict, witnessed } = await (faults
      ? runWithFaults(options, faults)
      : runOnce(options));
    const ms = process.cpuUsage(before).user / 1000;
    if (verdict !== 'pass')
      throw new UsageError(
        `The solution itself fails ${entry.id} at seed ${seed.number}. Fix that first.`,
      );
    const reached = new Set(mutations.filter((_, number) => hits[number] === 1));
    return { entry, seed, reached, witnessed, ms };
  };
}
