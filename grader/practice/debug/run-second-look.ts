import {
  openCache,
  openLabPool,
  readUnlessAborted,
  type GradeOptions,
  type SuitePool,
} from '../../engine/parent/grade.ts';
import { BundleError } from '../../engine/parent/bundle/bundle-submission.ts';
import { programFlags } from '../../engine/parent/submission/program-flags.ts';
import { SECOND_LOOK_RESULTS } from '../saved/result-cache.ts';
import { takeSecondLook, type SecondLook, type SecondLookPlan } from './second-look.ts';

/**
 * Runs the *second look*: after a part passes, tries extra seeds to find bugs that the default
 * seeds missed.
 */
export async function runSecondLook(
  plan: SecondLookPlan,
  options: GradeOptions,
  pool?: SuitePool,
  onRuns?: (runs: number) => void,
): Promise<SecondLook> {
  const { target, entry, jobs } = options;
  const { workers, suite, unscored = [] } = pool ?? (await openLabPool(target.lab, jobs));
  try {
    const cache = await openCache(workers, options, SECOND_LOOK_RESULTS);
    const submission = await readUnlessAborted(options, cache ?? workers);
    if (!submission || submission instanceof BundleError) return { tests: [], runs: 0 };
    const flags = (base = options.base): string[] => programFlags(target.lab, entry, base);
    const setup = {
      suite: [...suite, ...unscored],
      submission,
      programFlags: flags,
      workers,
      runner: workers,
      cache,
    };
    return await takeSecondLook(plan, setup, options, onRuns);
  } finally {
    if (!pool) workers.end();
  }
}
