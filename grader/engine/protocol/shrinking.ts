/** What the parent and a host must agree on to shrink a run. */
import type { Script } from '#harness';
import { NO_THROW, type Violation } from '../../kit/monitor.ts';
import { escapeControlChars } from '../../util/escape-control-chars.ts';

/** Why the shrinker stopped minimizing a failing run. JSON reports contain these values. */
export const SHRINK_STOP_REASONS = [
  /** No single fault or operation can be removed. */
  'minimal',
  /** Many consecutive candidates made little progress. */
  'no-gain',
  /** The cost budget ran out. */
  'budget',
  /** The program hung while running a candidate. */
  'aborted',
  /** The report doesn't print this failure, so shrinking is deferred to `replay`. */
  'put-off',
  /** The violated rule needs the complete run, or the scenario never finished. */
  'not-possible',
] as const;

export type ShrinkStopReason = (typeof SHRINK_STOP_REASONS)[number];

/**
 * The shrinker reports progress after this much work, measured roughly in simulated events. Each
 * report extends the host's deadline, so that shrinking doesn't time out on a slow machine.
 */
export const COST_PER_PROGRESS = 10_000;

/** Whether two violations are of the same rule and, for exceptions, have the same message. */
export function isSameFailure(violation: Violation, other: Violation | undefined): boolean {
  if (violation.rule !== other?.rule) return false;
  // Normalize both messages, since one may already have been escaped or truncated.
  const messageOf = ({ text }: Violation): string =>
    escapeControlChars(text).slice(text.indexOf(':')).slice(0, 200);
  return violation.rule !== NO_THROW || messageOf(violation) === messageOf(other);
}

export const hasScriptedMessages = ({ steps, fates }: Script): boolean =>
  steps.some(({ action }) => action.do === 'forge') ||
  fates.some(([, { altered }]) => altered !== undefined);
