import type { LinkDials } from '#harness';
import type { Story } from '../story.ts';

/**
 * Starts a *calm* (fault-free) period on a slow network: ends all faults, then applies the settings
 * in `link`. The program must then make progress, so `link` must stay within the lab's limits.
 */
export function beginSlowCalm({ nemesis, world }: Story, link: LinkDials): void {
  nemesis.endAllFaults();
  world.setDials(link);
}
