import type { ExceededLimit, Task } from '../../../../engine/host/protocol.ts';

/** With the text of a program, if the host does not have it yet. */
export type ToHost = { readonly task: Task; readonly code?: string };

/** Where a run is. */
export type RunPlace = Pick<ExceededLimit, 'node' | 'events' | 'at'>;

/** A worker that never returns can still post. */
export type FromHost =
  /** A `HostMessage` as JSON, so that it is the same data as from a process. */
  | { readonly type: 'answer'; readonly json: string }
  /** Events begin and end. */
  | { readonly type: 'beat'; readonly place: RunPlace }
  /** An event takes long, and this is where the program is. */
  | { readonly type: 'sample'; readonly place: RunPlace; readonly stack: string }
  /** An event has made collections grow so often that the tab is in danger. */
  | { readonly type: 'growing'; readonly place: RunPlace; readonly stack: string };

/**
 * A worker that fills its memory takes the whole tab with it, and cannot ask how much it has used.
 * So one event may add only so many items to arrays, maps, sets, objects and texts.
 */
export const MAX_GROWTH = 5_000_000;
