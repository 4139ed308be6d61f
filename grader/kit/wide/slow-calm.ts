import type { LinkDials } from '#harness';
import type { Story } from '../story.ts';

/**
 * For a scenario (`Story`) that tests progress on a slow network. Ends all faults, and applies the
 * latency and loss settings in `link`, which must stay within the lab's limits.
 */
export function beginSlowCalm({ nemesis: faults, world }: Story, link: LinkDials): void {
  faults.endAllFaults();
  world.setDials(link);
}
