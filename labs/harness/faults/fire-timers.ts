import type { Kernel } from '../world/kernel.ts';
import type { Network } from '../world/network.ts';
import type { Node } from '../world/node.ts';

/** The clock rate that a `timeout` fault reports. It tells the grader that any timer may fire. */
export const JUMP_RATE = 1e9;
/** Give up if the node still hasn't sent after this many µs on its clock, or this many timers. */
const MAX_SKIPPED_MICROS = 10_000_000;
const MAX_TIMERS = 10_000;

/**
 * Fires a node's timers early, one per µs, until it sends a message. A single clock jump isn't
 * enough, because some programs count ticks and others sleep again if their deadline has moved.
 * @returns a function that stops firing timers
 */
export function fireTimers(
  kernel: Kernel,
  network: Network,
  node: Node | undefined,
  onEnd: () => void,
): () => void {
  const life = node?.life; // The node's current incarnation, which ends when it crashes.
  const countSent = (): number => network.trafficBySender.get(node?.id ?? '')?.messages ?? 0;
  const sent = countSent();
  let microsLeft = life?.clock.virtualDuration(MAX_SKIPPED_MICROS) ?? 0;
  let timersLeft = MAX_TIMERS;
  const scheduleJump = (): void =>
    kernel.schedule((life?.processor.idleAt ?? kernel.now) + 1, 0, () => (jump(), false));
  function jump(): void {
    if (!life?.processor.isAlive || node?.pauseFaults || countSent() > sent || timersLeft-- <= 0)
      return onEnd();
    // The node is busy, and may have a message waiting for a save to finish.
    if (life.processor.busyUntil >= kernel.now) return scheduleJump();
    const skipped = kernel.advanceTimers(life.clock, microsLeft);
    if (skipped === undefined) return onEnd();
    life.clock.skip(skipped);
    microsLeft -= skipped;
    scheduleJump();
  }
  scheduleJump();
  return () => void (timersLeft = 0);
}
