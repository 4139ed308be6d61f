import type { ExceededLimit, Task } from '../../../../engine/protocol/messages.ts';

/** A task for a host worker. `code` is included only if the host hasn't loaded that program. */
export type ToHost = { readonly task: Task; readonly code?: string };

/** A run's current position: the active node, the event count and the virtual time. */
export type RunPlace = Pick<ExceededLimit, 'node' | 'events' | 'at'>;

/** Messages from a host worker. A worker can send messages even during an infinite loop. */
export type FromHost =
  /** A `HostMessage` serialized as JSON, so that it matches what a Node host process would send. */
  | { readonly type: 'answer'; readonly json: string }
  /** A heartbeat, which shows that the run is still making progress. */
  | { readonly type: 'beat'; readonly place: RunPlace }
  /** A stack sample taken during a slow event. */
  | { readonly type: 'sample'; readonly place: RunPlace; readonly stack: string }
  /** One event has exceeded `MAX_GROWTH`, so the tab risks running out of memory. */
  | { readonly type: 'growing'; readonly place: RunPlace; readonly stack: string };

/**
 * Limits how many items one event may add to arrays, maps, sets, objects and strings. A worker
 * can't measure its memory usage, and running out of memory crashes the whole tab.
 */
export const MAX_GROWTH = 5_000_000;
