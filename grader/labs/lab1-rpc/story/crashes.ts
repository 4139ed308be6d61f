import type { NodeId } from '#harness';
import type { Story } from '../../../kit/story.ts';

/**
 * Picks one of the node's next ten saves or next ten messages, and schedules a crash within 1 ms
 * after it. The node restarts 30 to 180 ms later.
 */
export function crashWhenBusy({ nemesis, dice }: Story, node: NodeId): void {
  const event = dice.pick(['save', 'save', 'send'] as const);
  const when = { event, node, nth: dice.integer(1, 10), after: dice.between(0, 1) };
  nemesis.beginFaultWhen(when, { kind: 'crash', node }, dice.between(30, 180));
}
