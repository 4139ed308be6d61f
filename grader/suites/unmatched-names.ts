/** Finds the names in an instructor's tests that match nothing, and so turn a test off. */
import fs from 'node:fs';
import path from 'node:path';
import type { Lab } from '../kit/manifest.ts';
import type { Rule } from '../kit/monitor.ts';
import { escapeControlChars } from '../util/escape-control-chars.ts';
import { finishGrade, grade, openLabPool } from '../engine/parent/grade.ts';
import type { TaskRunner } from '../engine/parent/pool/host-pool.ts';
import type { ScenarioResult, UsedNames } from '../engine/protocol/messages.ts';
import { solutionEntry } from '../course/paths.ts';
import { loadLabKit } from '../engine/parent/scenarios/load-kit.ts';

/** `file` is relative to the folder of the suite, or of the lab's tests. */
export type UnmatchedName = { readonly file: string; readonly text: string };

export const formatUnmatched = ({ file, text }: UnmatchedName): string => `${file}: ${text}`;

const listNames = (results: readonly ScenarioResult[], kind: keyof UsedNames): string[] =>
  [...new Set(results.flatMap(({ names }) => names?.[kind] ?? []))].toSorted();

const formatNames = (names: readonly string[]): string =>
  escapeControlChars(names.join(', ')) || 'none';

const hasPassed = ({ passed }: ScenarioResult): boolean => passed > 0;

const CUT_SHORT = ' The correct program failed, so its runs may just have ended too early.';

/** Collects the names that correct programs' runs use. A name is real if any run has it. */
export class NameWatcher {
  readonly #results: ScenarioResult[] = [];

  wrap(workers: TaskRunner): TaskRunner {
    const run: TaskRunner['run'] = async (program, task) => {
      const outcome = await workers.run<typeof task>(program, { ...task, watchesSuite: true });
      if (outcome.kind === 'result' && task.type === 'run')
        this.#results.push(outcome.result as ScenarioResult);
      return outcome;
    };
    return { jobs: workers.jobs, run };
  }

  #listResults(id: string): ScenarioResult[] {
    return this.#results.filter(({ scenario }) => scenario === id);
  }

  listUnknownNodes(scenarioIds: readonly string[]): UnmatchedName[] {
    return scenarioIds.flatMap((id) => {
      const results = this.#listResults(id);
      const nodes = listNames(results, 'nodes');
      const unknown = listNames(results, 'faulted').filter((node) => !nodes.includes(node));
      if (unknown.length === 0) return [];
      const text =
        `a fault names ${formatNames(unknown)}, but there is no such node. ` +
        `The nodes are: ${formatNames(nodes)}.${results.some(hasPassed) ? '' : CUT_SHORT}`;
      return { file: `scenarios/${id}.ts`, text };
    });
  }

  /** @param scenarioIds all of the lab's scenarios, since any of them may call a method */
  listUncalledMethods(rules: readonly Rule[], scenarioIds: readonly string[]): UnmatchedName[] {
    const called = listNames(this.#results, 'methods');
    const isComplete = scenarioIds.every((id) => this.#listResults(id).some(hasPassed));
    return rules.flatMap(({ id, methods = [] }) => {
      const unknown = [methods].flat().filter((method) => !called.includes(method));
      if (unknown.length === 0 || this.#results.length === 0) return [];
      const text =
        `the rule ${id} has ${formatNames(unknown)} in methods, but no scenario calls that. ` +
        `The scenarios call: ${formatNames(called)}.${isComplete ? '' : CUT_SHORT}`;
      return { file: 'story/index.ts', text };
    });
  }
}

/** Runs the solution of an added lab, if it has one. The files are relative to the course. */
export async function findUnmatchedNames(lab: Lab, jobs?: number): Promise<UnmatchedName[]> {
  const { isCustom, rules } = await loadLabKit(lab);
  const hasSolution = [lab, ...lab.lower].every((one) => fs.existsSync(solutionEntry(one)));
  if (!isCustom || !hasSolution) return [];

  const pool = await openLabPool(lab, jobs);
  const ids = pool.suite.map(({ id }) => id);
  const watcher = new NameWatcher();
  const search = async (seeds?: number): Promise<UnmatchedName[]> => {
    const options = { target: { lab }, entry: solutionEntry(lab), seeds };
    await finishGrade(grade(options, { ...pool, runner: watcher.wrap(pool.workers) }));
    return [...watcher.listUnknownNodes(ids), ...watcher.listUncalledMethods(rules.rules, ids)];
  };
  try {
    // One seed usually shows that every name is real. If not, a later seed may have the name.
    const found = (await search(1)).length > 0 ? await search() : [];
    const folder = `grader/labs/${lab.folder}`;
    return found.map(({ file, text }) => ({ file: path.posix.join(folder, file), text }));
  } finally {
    pool.workers.end();
  }
}

/** Returns the warnings to print before these labs are used for grading. */
export async function precheckLabs(labs: readonly Lab[], jobs?: number): Promise<string[]> {
  const found: UnmatchedName[] = [];
  for (const lab of labs) found.push(...(await findUnmatchedNames(lab, jobs)));
  return found.map((name) => `! ${formatUnmatched(name)}`);
}
