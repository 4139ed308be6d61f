/** Types for a snapshot of a cluster, as drawn in the cluster diagram. */
import type { NodeId } from '#harness';
import type { ColorKey, StateCard } from '../../../viewer/lab-view.ts';
import type { Flight } from './flights.ts';

export type MessageLabel = {
  /** A short label for the message in the diagram. */
  readonly text: string;
  /** The label's second line. */
  readonly note?: string;
  /** Extra text that appears only in the message list. */
  readonly detail?: string;
  readonly color?: ColorKey | undefined;
};

export type PictureCard = StateCard & {
  /** A key number to show in large type, such as the bank's balance. */
  readonly figure?: string;
  readonly hasTimer?: boolean;
  /** An error to show on the card, which is then highlighted. */
  readonly alarm?: string;
};

export type Scene = {
  readonly nodes: readonly NodeId[];
  readonly cards: readonly PictureCard[];
  readonly stopped: ReadonlyMap<NodeId, 'down' | 'paused'>;
  /** The partitioned links, as `nameLink` keys. */
  readonly cuts: ReadonlySet<string>;
  readonly flights: readonly (Flight & MessageLabel)[];
};
