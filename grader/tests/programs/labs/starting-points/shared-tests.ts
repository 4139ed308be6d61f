import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { finishGrade, grade, type SuitePool } from '../../../../engine/parent/grade.ts';
import { computeLabStatus } from '../../../../engine/parent/score/lab-status.ts';
import type { GradedScenario } from '../../../../engine/parent/score/score.ts';
import { ROOT } from '../../../../course/paths.ts';
import { chooseAllScenarios } from '../../../../engine/parent/scenarios/choose-scenarios.ts';
import type { GradeTarget } from '../../../../kit/manifest.ts';
import type { Lab } from '../../../../labs/index.ts';
import { findLab } from '../../../../labs/run-scenario.ts';
import { openKeepingHost } from '../../../support/open-one-host.ts';
import { startingPoints } from '../starting-points.ts';

/** Enough seeds to reach each option of the labs' `story.vary` calls. */
const SETUP_SEEDS = 8;

/**
 * Lists the grading targets from the start of a step's part through the step itself. If the step is
 * the first in its part, the previous part is included too.
 */
function targetsUpTo(lab: Lab, step: string): GradeTarget[] {
  return lab.parts.flatMap((part, i) => {
    if (lab.parts[i + 1]?.steps[0]?.id === step) return [{ lab, part }];
    const steps = part.steps.filter(({ id }) => step.startsWith(part.id) && id <= step);
    return steps.map(({ id }) => ({ lab, part, step: id }));
  });
}

/** Registers the tests of a lab's starting points. */
export function testStartingPoints(labId: string): void {
  const lab = findLab(labId);
  let pool: SuitePool;
  beforeAll(async () => {
    pool = await openKeepingHost(lab);
  });
  afterAll(() => pool.workers.end());

  describe.each(startingPoints(lab))('$name', ({ step, entry }) => {
    const gradeOnly = async (only: string[], seeds?: number) => {
      const options = { target: { lab }, entry: path.join(ROOT, entry), only, seeds };
      // Like `npm run grade`, set `showsOneRun` to avoid repeating long failing runs just to trace
      // them.
      const graded = grade({ ...options, showsOneRun: true }, pool);
      return only.length > 0 ? (await finishGrade(graded)).rows : [];
    };
    const listUpToStep = () =>
      chooseAllScenarios(pool.suite, targetsUpTo(lab, step)).map(({ id }) => id);

    /** Results for one seed. Most earlier parts are skipped, since they're already solved. */
    let rows: readonly GradedScenario[];
    beforeAll(async () => {
      const toCome = pool.suite.filter(({ part }) => part.id >= step.charAt(0));
      rows = await gradeOnly([...listUpToStep(), ...toCome.map(({ id }) => id)], 1);
    });

    test(`is at ${step}: the steps before it are green`, () => {
      const ids = listUpToStep();
      const upToStep = rows.filter(({ id }) => ids.includes(id));
      // Check the step's own part separately, because a challenge is suggested as the next step
      // only when it is graded by itself.
      const own = upToStep.filter(({ part }) => step.startsWith(part));
      const earlier = computeLabStatus({ lab, rows: upToStep.filter((row) => !own.includes(row)) });
      expect(earlier.steps.filter(({ lastResult = 'pass' }) => lastResult !== 'pass')).toEqual([]);
      expect(computeLabStatus({ lab, rows: own }).next?.id).toBe(step);
    });

    /** Seed 1 has the simplest setup. The others must not require a later step either. */
    test('passes the previous step with every setup', async () => {
      const previous = targetsUpTo(lab, step).at(-2);
      const id = previous?.step ?? previous?.part?.steps.at(-1)?.id;
      const ids = rows.filter(({ steps }) => steps[0] === id).map((row) => row.id);
      const failed = (await gradeOnly(ids, SETUP_SEEDS)).filter(
        ({ verdict }) => verdict !== 'pass',
      );
      expect(failed.map((row) => row.id)).toEqual([]);
    });

    /**
     * Students also run the scenarios for steps that they haven't reached. A scenario must not
     * throw on an unfinished program (one that elects no leader, for example), or the report would
     * say that the course is broken.
     */
    test('breaks no scenario', () => {
      expect(rows.length).toBeGreaterThan(0);
      const broken = rows.filter(({ verdict }) => verdict === 'broken');
      expect(broken.map(({ id, failure }) => `${id}: ${failure?.text}`)).toEqual([]);
    });

    /**
     * A story must fail until the first step in its list is implemented, or it would give free
     * points. Each story is tried at the start of its part and just before that step.
     */
    test(`fails every story that needs ${step}`, async () => {
      const part = lab.parts.find(({ id }) => step.startsWith(id));
      const isFirst = step === part?.steps[0]?.id;
      const needing = rows.filter((row) =>
        isFirst ? row.part === part.id : row.steps[0] === step,
      );
      expect(needing.length).toBeGreaterThan(0);
      const undecided = needing.filter(({ verdict }) => ['pass', 'vacuous'].includes(verdict));
      const atAllSeeds = await gradeOnly(undecided.map(({ id }) => id));
      expect(atAllSeeds.filter(({ verdict }) => verdict === 'pass').map(({ id }) => id)).toEqual(
        [],
      );
    });
  });
}
