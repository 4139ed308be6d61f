/** Grades mutants with added delays, to check that a bug can't evade a scenario by being slow. */
import { fileURLToPath } from 'node:url';
import { drawUniform, type Millis } from '#harness';
import type { SuitePool } from '../../engine/parent/grade.ts';
import { finishGrade, gradeSubmission } from '../../engine/parent/grade-submission.ts';
import type { TaskRunner } from '../../engine/parent/pool/host-pool.ts';
import { bundleSubmission } from '../../engine/parent/bundle/bundle-submission.ts';
import { EXPORTS_VARIABLE } from '../../engine/language/evaluate.ts';
import type { Mutant } from '../../programs/implementations.ts';
import { openSubmission, type Submission } from '../../engine/parent/submission/submission.ts';
import { findKillingRule } from '../../programs/run-mutant.ts';
import { chooseScenarios } from '../../engine/parent/scenarios/choose-scenarios.ts';
import type { Lab } from '../../labs/index.ts';
import type { Wait } from './add-wait.ts';

type Contract = {
  /** The assignment's time limits, such as the deadline for a reply. */
  readonly limits: readonly Millis[];
  /** The application functions that return a promise. */
  readonly asyncCalls: readonly string[];
};

const CONTRACTS: Readonly<Record<string, Contract>> = {
  lab1: { limits: [2000, 4000], asyncCalls: ['call', 'outcome'] },
  lab2: { limits: [1000, 30_000], asyncCalls: [] },
  lab3: { limits: [1000, 5000], asyncCalls: ['read'] },
  lab4: { limits: [2000, 6000], asyncCalls: ['call'] },
  lab5: { limits: [2000, 6000], asyncCalls: ['call', 'change', 'transact'] },
  lab6: { limits: [4000, 30_000], asyncCalls: [] },
  lab7: { limits: [2000, 10_000], asyncCalls: ['get', 'put', 'cas', 'propose'] },
};

const findContract = (lab: Lab): Contract => CONTRACTS[lab.id] ?? { limits: [], asyncCalls: [] };

/**
 * Lists the delays to try: two that exceed the typical latency, one just under each of the lab's
 * time limits, and one that far exceeds every limit.
 */
export function listWaits(lab: Lab): Wait[] {
  const { limits, asyncCalls } = findContract(lab);
  const lengths = [30, 250, ...limits.map((ms) => 0.9 * ms), 600_000];
  return (['start', 'call', 'message'] as const).flatMap((place) =>
    (['work', 'sleep'] as const)
      .filter((kind) => place !== 'call' || kind === 'work' || asyncCalls.length > 0)
      .flatMap((kind) => lengths.map((ms) => ({ place, kind, ms }))),
  );
}

const PLACES = { start: 'at its start', call: 'in each call', message: 'before each message' };

export const describeWait = ({ place, kind, ms }: Wait): string =>
  `env.${kind}(${ms}) ${PLACES[place]}`;

export type WaitingMutant = { readonly mutant: Mutant; readonly wait: Wait };

/**
 * Pairs each mutant with each delay, shuffled so that any prefix of the list is a fair sample.
 * Adding a mutant doesn't change the order of the others.
 */
export function listWaitingMutants(
  lab: Lab,
  mutants: readonly Mutant[],
  salt: string,
): WaitingMutant[] {
  const all = mutants.flatMap((mutant) =>
    listWaits(lab)
      .filter(({ place }) => !mutant.declaration.curedByWaits?.[place])
      .map((wait) => {
        const rank = drawUniform(salt, mutant.name, describeWait(wait), 0);
        return { mutant, wait, rank };
      }),
  );
  return all.toSorted((a, b) => a.rank - b.rank);
}

/** Grades a lab's programs with an added delay. Each program is bundled only once. */
export class WaitingGrader {
  readonly #pool: SuitePool;
  readonly #lab: Lab;
  readonly #salt: string;
  readonly #submissions = new Map<string, Submission>();
  readonly #wrapper = bundleSubmission(fileURLToPath(new URL('add-wait.ts', import.meta.url)));

  constructor(pool: SuitePool, lab: Lab, salt: string) {
    this.#pool = pool;
    this.#lab = lab;
    this.#salt = salt;
  }

  async grade(entry: string, only: readonly string[], wait?: Wait) {
    const lab = this.#lab;
    const { workers, suite, runner: inner = workers } = this.#pool;
    const submission = this.#submissions.get(entry) ?? (await openSubmission(lab, entry));
    this.#submissions.set(entry, submission);
    const wrapper = `(() => {${(await this.#wrapper).code}\nreturn ${EXPORTS_VARIABLE};})()`;
    const args = [wait, findContract(lab).asyncCalls].map((one) => JSON.stringify(one)).join();
    const start = `${wrapper}.addWait(${EXPORTS_VARIABLE}.start, ${args})`;
    const runner: TaskRunner = {
      jobs: inner.jobs,
      run: ({ code }, task) =>
        inner.run({ code: `${code}\n${EXPORTS_VARIABLE} = { start: ${start} };` }, task),
    };
    const setup = {
      suite,
      submission,
      programFlags: () => [],
      workers,
      runner: wait ? runner : inner,
    };
    const options = { target: { lab }, seedKey: this.#salt, showsOneRun: true };
    const chosen = chooseScenarios(suite, options.target, only);
    return (await finishGrade(gradeSubmission(chosen, setup, options))).rows;
  }

  /**
   * Grades the lab part that contains the mutant's first `killers` scenario. Returns the part, the
   * score without the delay, and the score with it.
   */
  async scorePart({ mutant, wait }: WaitingMutant): Promise<[string, number, number]> {
    const { suite } = this.#pool;
    const part = suite.find(({ id }) => id === mutant.declaration.killers[0])?.part.id ?? '';
    const ids = suite.filter((one) => one.part.id === part).map(({ id }) => id);
    const score = async (added?: Wait): Promise<number> =>
      (await this.grade(mutant.entry, ids, added)).reduce((sum, row) => sum + row.score, 0);
    return [part, await score(), await score(wait)];
  }

  /**
   * Runs the scenarios that are expected to catch a mutant. A scenario counts as an escape if it
   * passes or can't be graded. The mutant is killed only if it violates a rule or exceeds a time or
   * memory limit in all of them. Losing points for a missed coverage condition isn't enough.
   */
  async runKillers({
    mutant,
    wait,
  }: WaitingMutant): Promise<{ readonly isKilled: boolean; readonly escapes: readonly string[] }> {
    const rows = await this.grade(mutant.entry, mutant.declaration.killers, wait);
    const escapes = rows
      .filter(({ verdict }) => verdict === 'pass' || verdict === 'broken')
      .map(({ id, verdict }) => (verdict === 'pass' ? id : `${id} (not graded)`));
    return { isKilled: rows.every((row) => findKillingRule(row) !== undefined), escapes };
  }
}
