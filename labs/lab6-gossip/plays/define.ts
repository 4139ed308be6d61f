/** Helpers shared by this lab's plays. */
import type { Env, NodeId, Plain, TraceEvent } from '#harness';
import { ONE_WAY_LATENCY, createPlay, isNote, type Play, type PlayDefinition } from '#kit';
import type { GossipStory } from '#kit/lab6';
import type { Replica } from '../types.ts';

export { ONE_WAY_LATENCY, isNote };

/** A `createReplica` function that a play supplies in place of yours. */
export type Program = (env: Env<{}, { own: Plain }>, replicas: readonly NodeId[]) => Replica;

/** Messages and saves. */
const isProtocol = ({ type }: TraceEvent): boolean =>
  ['send', 'deliver', 'drop', 'hold', 'release', 'save', 'durable'].includes(type);

/** Defines a play. Messages and saves are hidden unless the play supplies its own program. */
export const definePlay = (play: PlayDefinition<GossipStory>): Play =>
  createPlay({ ...(play.program === undefined && { isOfLaterStep: isProtocol }), ...play });

/** Waits for the messages in flight to arrive. */
export const letArrive = (story: GossipStory): Promise<void> => story.sleep(2 * ONE_WAY_LATENCY);

export function tellOthers(env: Env, replicas: readonly NodeId[], message: Plain): void {
  for (const peer of replicas) if (peer !== env.id) env.net.send(peer, message);
}

/** Calls `act` every `period` ms until the node crashes. */
export function repeat(env: Env, period: number, act: () => void): void {
  env.spawn('repeat', async () => {
    for (;;) {
      await env.sleep(period);
      act();
    }
  });
}
