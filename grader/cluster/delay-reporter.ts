import type { Millis, NodeId } from '#harness';

/** The minimum interval between warnings. */
const WARNING_INTERVAL: Millis = 30_000;
/** The limit of `--slower`. */
const MAX_SLOWER = 1000;

/**
 * Creates a rate-limited warning that the machine is too busy to fire the nodes' timers on time.
 * @param minDelay shorter delays on the nodes' clocks are harmless
 */
export function createDelayReporter(
  slower: number,
  say: (sentence: string) => void,
  minDelay: Millis = 0,
): (node: NodeId, ms: Millis) => void {
  let next = 0;
  return (node, ms) => {
    if (performance.now() < next || ms < minDelay * slower) return;
    next = performance.now() + WARNING_INTERVAL;
    say(
      `This machine is busy: ${node} waited ${ms} ms to run. If progress stalls, close other ` +
        `programs, or run again with --slower ${Math.min(MAX_SLOWER, slower * 5)}.`,
    );
  };
}
