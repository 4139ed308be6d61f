/**
 * Runs the mechanical mutants of a lab: seed 1 for all, seed 2 for the survivors, and so on. We
 * don't use Stryker, because each mutant runs only on the seeds that reach its change, which needs
 * a custom runner.
 */
import { createHash } from 'node:crypto';
import { openLabPool } from '../../engine/parent/grade.ts';
import { bundleProgram, hostProcessSource } from '../../engine/parent/bundle/host-bundle.ts';
import { countDefaultSeeds } from '../../engine/parent/scenarios/choose-scenarios.ts';
import { scenarioFiles } from '../../engine/parent/scenarios/suite.ts';
import type { Lab } from '../../labs/index.ts';
import { applyEdits } from './apply-edits.ts';
import { findKiller, orderRuns, type EarlierKill } from './find-killer.ts';
import type { Mutation } from './find-mutations.ts';
import { createProber, type ProbedRun } from './find-reach.ts';
import {
  bundleSolution,
  chooseMutations,
  readSolution,
  type Sources,
} from './mechanical-mutants.ts';
import {
  isHarmless,
  isKill,
  readExplanations,
  readResults,
  writeResults,
  type Kill,
  type Results,
  type Survival,
} from './records.ts';
import { createSeed } from '../../engine/protocol/seeds.ts';

export type MechanicalOptions = {
  readonly salt?: string | undefined;
  /** The last seed to try. Defaults to all of the seeds that grading uses. */
  readonly seeds?: number | undefined;
  /** A `Date.now()` deadline, after which no mutant starts another seed. */
  readonly until?: number | undefined;
  readonly onResult: (mutation: Mutation, result: Kill | Survival) => void;
};

/** Hashes the solution, the scenarios, the rules, the harness and the salt. */
async function hashCourse(lab: Lab, sources: Sources, salt = ''): Promise<string> {
  const host = await bundleProgram(hostProcessSource(lab.folder, scenarioFiles(lab)));
  const texts = [host.text, await bundleSolution(lab, sources), salt];
  return createHash('sha256').update(texts.join('\0')).digest('hex').slice(0, 8);
}

const listKills = (mutations: readonly Mutation[], results: Results): EarlierKill[] =>
  mutations.flatMap(({ id, file, scope }) => {
    const result = results[id];
    return isKill(result) ? [{ file, scope, by: result.by }] : [];
  });

const mutate = (sources: Sources, { file, edit }: Mutation): Sources =>
  new Map(sources).set(file, applyEdits(sources.get(file) ?? '', [edit]));

/**
 * Runs the mutants, resuming from the saved results. Skips mutants that were already killed, and
 * survivors that are marked harmless and lost no points. The other survivors continue with their
 * next seed, or restart at seed 1 if the grader, the solution or the salt has changed.
 */
export async function runMechanical(lab: Lab, options: MechanicalOptions): Promise<void> {
  const { salt, until = Infinity } = options;
  const sources = readSolution(lab);
  const mutations = chooseMutations(sources);
  const ids = mutations.map(({ id }) => id);
  const [results, explanations] = [await readResults(lab), readExplanations(lab)];
  const on = await hashCourse(lab, sources, salt);
  const findProgress = ({ id }: Mutation): Survival | undefined => {
    const result = results[id];
    if (isKill(result)) return undefined;
    if (result && !result.inconclusive && isHarmless(explanations[id])) return undefined;
    return result?.on === on ? result : { seeds: 0, runs: 0, on };
  };
  const probe = await createProber(lab, sources, mutations);
  const programs = new Map<Mutation, string>();
  const { workers, suite } = await openLabPool(lab, 1);
  const lastSeed = Math.max(...suite.map(({ scenario }) => countDefaultSeeds(lab, scenario)));
  try {
    for (let number = 1; number <= Math.min(lastSeed, options.seeds ?? lastSeed); number++) {
      const due = mutations.filter((one) => findProgress(one)?.seeds === number - 1);
      if (due.length === 0 || Date.now() > until) continue;
      const runs: ProbedRun[] = [];
      for (const entry of suite.filter(
        ({ scenario }) => number <= countDefaultSeeds(lab, scenario),
      ))
        runs.push(await probe(entry, { number, seed: createSeed(entry.id, number, salt) }));
      for (const mutation of due) {
        if (Date.now() > until) break;
        const code =
          programs.get(mutation) ?? (await bundleSolution(lab, mutate(sources, mutation)));
        programs.set(mutation, code);
        const reaching = orderRuns(mutation, runs, listKills(mutations, results));
        const { runs: earlier = 0, inconclusive } = findProgress(mutation) ?? {};
        const found = await findKiller({ lab, workers, salt }, code, reaching, inconclusive);
        const result = found.kill ?? {
          seeds: number,
          runs: earlier + reaching.length,
          on,
          ...found,
        };
        results[mutation.id] = result;
        writeResults(lab, results, ids);
        options.onResult(mutation, result);
      }
    }
    writeResults(lab, results, ids);
  } finally {
    workers.end();
  }
}
