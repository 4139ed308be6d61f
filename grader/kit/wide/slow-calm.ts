import type { LinkDials } from '#harness';
import type { Story } from '../story.ts';

/**
 * Begins a calm (fault-free) period on a slow network, so that a scenario can test progress there.
 * `link` holds the latency and loss settings for every link, and must be within the lab's limits.
 */
export function beginSlowCalm({ nemesis: faults, world }: Story, link: LinkDials): void {
  faults.endAllFaults();
  world.setDials(link);
}
