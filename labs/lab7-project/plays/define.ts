/** Helpers shared by this lab's plays. */
import { isFields, type NodeId, type TraceEvent } from '#harness';
import { createPlay, isNote, type Play, type PlayDefinition } from '#kit';
import type { ProjectStory } from '#kit/lab7';

export { isNote };

/** Shows each message once, when it is sent, and each disk write when it is durable. */
export const DETAILS = ['deliver', 'save'] as const;

export const definePlay = (play: PlayDefinition<ProjectStory>): Play =>
  createPlay({ focus: { hide: DETAILS }, ...play });

/** Waits for a call with a timeout, in case an edited play disconnects the links it needs. */
export const waitFor = (story: ProjectStory, call: Promise<unknown>): Promise<unknown> =>
  story.within(1000, call);

/** Makes a call while all messages from and to one server are lost. */
export async function callWithout(
  story: ProjectStory,
  absent: NodeId,
  call: () => Promise<unknown>,
): Promise<void> {
  const losses = [story.nemesis.drop({ from: absent }), story.nemesis.drop({ to: absent })];
  await waitFor(story, call());
  for (const loss of losses) loss.lift();
}

/** Matches a method's requests and replies, optionally only those sent to one server. */
export const isSendOf =
  (method: string, to?: NodeId) =>
  (event: TraceEvent): boolean =>
    event.type === 'send' &&
    event.to === (to ?? event.to) &&
    isFields(event.message) &&
    event.message['method'] === method;

/** Matches messages between two servers, in either direction. */
export const isSendBetween =
  (...pair: readonly [NodeId, NodeId]) =>
  (event: TraceEvent): boolean =>
    event.type === 'send' && pair.includes(event.node) && pair.includes(event.to);
