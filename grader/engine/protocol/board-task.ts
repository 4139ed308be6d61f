/** The task behind "Break it" on a student's own program. It's never part of a grade. */
import type { NodeId } from '#harness';

/** One thing that the player does. */
export type BoardMove =
  /** Delivers every message in flight. */
  | { readonly do: 'next' }
  /** `number` is the message's position among those sent on its link. */
  | {
      readonly do: 'deliver' | 'lose' | 'hold' | 'copy' | 'release';
      readonly from: NodeId;
      readonly to: NodeId;
      readonly number: number;
    }
  /** `timeout` runs the node's clock until the node sends, and `wait` until it saves. */
  | { readonly do: 'crash' | 'restart' | 'timeout' | 'wait'; readonly node: NodeId }
  | { readonly do: 'cut' | 'heal'; readonly node: NodeId; readonly others: readonly NodeId[] }
  | { readonly do: 'call'; readonly node: NodeId; readonly name: string }
  /** Changes the previous move: the node crashes just before this save, counted from 0. */
  | { readonly do: 'interrupt'; readonly node: NodeId; readonly save: number };

export type BoardTask = {
  readonly type: 'board';
  /** The last step that the student has written, or an empty string. */
  readonly step: string;
  readonly moves: readonly BoardMove[];
};
