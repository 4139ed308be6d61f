/**
 * The report's claim "Without it, the run breaks no rule" must hold even if the run continues much
 * longer than the grader's. `MUTANT_STRIDE=1 npm test blamed-faults` tries every mutant, and a
 * stride of 5 tries every fifth.
 */
import { afterAll, describe, expect, test } from 'vitest';
import { createSeed } from '../../../../engine/protocol/seeds.ts';
import { performTask } from '../../../../engine/host/perform-task.ts';
import type { ScenarioResult, ShrunkRun } from '../../../../engine/protocol/messages.ts';
import type { TaskContext } from '../../../../engine/host/tasks/task-context.ts';
import { loadMutants, type Mutant } from '../../../../programs/implementations.ts';
import { activeRules, runScript } from '../../../../engine/run/run.ts';
import { listScriptFaults, removePieces } from '../../../../engine/run/script-pieces.ts';
import { countDefaultSeeds } from '../../../../engine/parent/scenarios/choose-scenarios.ts';
import { readSuite } from '../../../../engine/parent/scenarios/suite.ts';
import { LABS, type Lab } from '../../../../labs/index.ts';
import { loadKit, loadProgram } from '../../../../labs/run-scenario.ts';

const STRIDE = Number(process.env['MUTANT_STRIDE']);
const SAMPLE = ['a17-one-name-a-node', 'c2-books-then-memory', 'no-write-back'];
const isTried = ({ name }: Mutant, i: number): boolean =>
  STRIDE ? i % STRIDE === 0 : SAMPLE.includes(name);

const ignore = (): void => {};
const watchdog = { runBegins: ignore, nameNode: ignore, enterNode: ignore, leaveNode: ignore };

/**
 * Runs the first scenario listed in the mutant's `killers`, and shrinks the failure as the grader
 * would.
 */
async function findShortest(lab: Lab, { entry, declaration }: Mutant) {
  const [kit, suite] = [await loadKit(lab.id), await readSuite(lab)];
  const killer = suite.find(({ id }) => id === declaration.killers[0]);
  if (!killer) throw new Error('a mutant has a killer');
  const { id, scenario, part } = killer;
  const program = await loadProgram(entry, lab, part.id);
  const scenarios = { [id]: scenario };
  const context: TaskContext = { kit, scenarios, program, watchdog, reportProgress: ignore };
  const seeds = Array.from({ length: 2 * countDefaultSeeds(lab, scenario) }, (_, i) => ({
    number: i + 1,
    seed: createSeed(id, i + 1),
  }));
  const settings = { keepGoing: false, rerunRate: 0, tailSize: 1, studentLabs: [] };
  const task = { scenario: id, seeds, ...settings };
  const { failures } = (await performTask({ type: 'run', ...task }, context)) as ScenarioResult;
  const [script, violation] = [failures[0]?.script, failures[0]?.run.violation];
  if (!script || !violation) return undefined;
  const rules = activeRules(kit.rules, scenario, []).map((rule) => rule.id);
  const search = { script, violation, rules, options: scenario.options ?? {}, tailSize: 400 };
  const story = await performTask({ type: 'shrink', ...search, truncateOnly: false }, context);
  return { kit, program, story: story as ShrunkRun };
}

const banks = await Promise.all(
  LABS.map(async (lab) => ({ lab, id: lab.id, tried: (await loadMutants(lab)).filter(isTried) })),
);

describe.each(banks.filter(({ tried }) => tried.length > 0))('$id', ({ lab, tried }) => {
  const counts = { lab: lab.id, mutants: 0, blamed: 0, untested: 0, otherRule: 0, sameRule: 0 };
  afterAll(() => void (STRIDE && process.stdout.write(`${JSON.stringify(counts)}\n`)));

  test.each(tried)('$name breaks no rule once any blamed fault is removed', async (mutant) => {
    const found = await findShortest(lab, mutant);
    if (!STRIDE) expect(found?.story.end).toBe('minimal');
    if (!found) return;
    const { kit, program, story } = found;
    const { script, rules, options, faults } = story;
    counts.mutants++;
    const indexes = story.scriptFaults.flatMap((fault, i) => (fault ? i : []));
    if (mutant.name === 'a17-one-name-a-node') expect(faults.left).toEqual([]);
    for (const [i, { fault, isUntested, ruleWithoutIt }] of faults.left.entries()) {
      const other = ruleWithoutIt === story.run.violation?.rule ? 'sameRule' : 'otherRule';
      counts[isUntested ? 'untested' : ruleWithoutIt ? other : 'blamed']++;
      if (isUntested || ruleWithoutIt) continue;
      const rest = removePieces(script, listScriptFaults(script).slice(indexes[i], indexes[i] + 1));
      const longer = { ...rest, until: 3 * story.run.at + 90_000 };
      const run = await runScript({ kit, program, script: longer, rules, options });
      expect(run.violation, fault).toBeUndefined();
    }
  });
});
