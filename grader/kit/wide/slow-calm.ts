import type { LinkDials } from '#harness';
import type { Story } from '../story.ts';

/**
 * Ends all faults but keeps the network slow, to test that the program still makes progress. `link`
 * sets the latency and loss of every link, and must be within the lab's limits.
 */
export function beginSlowCalm({ nemesis: faults, world }: Story, link: LinkDials): void {
  faults.endAllFaults();
  world.setDials(link);
}
