/**
 * Keeps a deadline from counting time that a node lost to a slow clock. A sleep that begins on a
 * slow clock stays slow after the fault has ended, so even a short poll can take many seconds.
 */
import type { Millis } from '#harness';
import type { NodeFacts } from './facts.ts';
import type { MonitorContext } from './monitor.ts';
import { formatMs } from './values.ts';

/** How long one extension lasts. Check the deadline again after this time. */
export const EXTENSION: Millis = 500;

/** A time limit that started at `since`, and that depends on the timers of `nodes`. */
export type Deadline = {
  readonly nodes: readonly NodeFacts[];
  readonly since: Millis;
  readonly limit: Millis;
};

const findEnd = ({ nodes, since, limit }: Deadline): Millis =>
  Math.max(since + limit, ...nodes.map(({ clock }) => clock.findLatestEnd(since, limit)));

/**
 * Call this before reporting a missed deadline. Returns true if a slow clock may explain the delay.
 * The scenario then waits for the next check, so that it can't end or cancel the deadline first.
 */
export function extendDeadline(
  context: Pick<MonitorContext, 'now' | 'holdScenario'>,
  deadline: Deadline,
): boolean {
  if (findEnd(deadline) - context.now() <= 0.01) return false;
  context.holdScenario?.(EXTENSION);
  return true;
}

/** Formats a limit for a report, and says if it was extended. */
export function formatLimit(deadline: Deadline): string {
  const allowed = findEnd(deadline) - deadline.since;
  const limit = formatMs(deadline.limit);
  if (allowed - deadline.limit <= 0.01) return limit;
  return `${limit}, extended to ${formatMs(allowed)} for a slow clock`;
}
