import { createReplayTask } from '../host/recheck-failures.ts';
import { BundleError } from '../loader/bundle-submission.ts';
import { capsuleEntryFile, openCapsuleHost } from '../replay.ts';
import type { Capsule } from '../saved/capsule.ts';
import { replaceSavedFailure, withStory } from '../saved/saved-failures.ts';
import { readSubmission } from '../programs/submission.ts';
import { MAX_TRACE_EVENTS } from '../run/trace-tail.ts';
import type { CustomSuite } from '../suites/load-suite.ts';
import { searchInHost } from './search-in-host.ts';
import type { Lab } from '../../kit/manifest.ts';

/**
 * Shrinks a saved failure (a capsule) that grading left unshrunk, and saves the result. Returns the
 * capsule unchanged if it's already shrunk or the program no longer fails on it.
 */
export async function shrinkCapsule(
  capsule: Capsule,
  lab: Lab,
  suite?: CustomSuite,
): Promise<Capsule> {
  if (!capsule.isUnshrunk) return capsule;
  const submission = await readSubmission(lab, capsuleEntryFile(capsule), capsule.base);
  if (submission instanceof BundleError) return capsule;
  const program = submission.forScenario(capsule.scenario);
  const supervisor = openCapsuleHost(lab, suite);
  try {
    const replayed = await supervisor.run(program, createReplayTask(capsule, 1));
    const violation = replayed.kind === 'result' ? replayed.result.run.violation : undefined;
    if (violation?.rule !== capsule.rule) return capsule;
    const { script, rules, options } = capsule;
    const search = { script, rules, options, violation, maxTail: MAX_TRACE_EVENTS, isBrief: false };
    const story = await searchInHost({ type: 'shrink', ...search }, (task) =>
      supervisor.run(program, task),
    );
    if (!story) return capsule;
    const shrunk = withStory(capsule, story);
    replaceSavedFailure(capsule, shrunk);
    return shrunk;
  } finally {
    supervisor.end();
  }
}
