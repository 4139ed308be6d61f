import type { LinkDials } from '#harness';
import type { Story } from '../story.ts';

/**
 * Like `endAllFaults`, but leaves the network with the given settings. Pass the slowest network
 * that the lab's contract allows, since the progress rules still apply.
 */
export function beginSlowCalm({ nemesis, world }: Story, link: LinkDials): void {
  nemesis.endAllFaults();
  world.setDials(link);
}
