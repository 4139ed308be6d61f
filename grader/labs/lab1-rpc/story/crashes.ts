import type { NodeId } from '#harness';
import type { Story } from '../../../kit/story.ts';

/** Schedules a crash within 1 ms after the node starts a save or sends a message. */
export function crashWhenBusy({ nemesis, dice }: Story, node: NodeId): void {
  const event = dice.pick(['save', 'save', 'send'] as const);
  const when = { event, node, nth: dice.integer(1, 10), after: dice.between(0, 1) };
  nemesis.beginFaultWhen(when, { kind: 'crash', node }, dice.between(30, 180));
}
