import type { NodeId } from '../env.ts';
import type { PackedValue } from './plain.ts';
import type { Distribution } from './random.ts';
import type { MessageId } from '../world/trace.ts';

/** The settings of a simulated network link. They can vary per link and change at any time. */
export type LinkDials = {
  readonly latency: Distribution;
  /** The probability that a datagram is dropped, decided when it is sent. */
  readonly loss: number;
  /** The probability that a datagram is duplicated. The copy has its own latency. */
  readonly duplication: number;
  /** Delays some datagrams: `part` is the fraction affected, and `later` is the extra delay. */
  readonly reorder?: { readonly part: number; readonly later: Distribution } | undefined;
  /**
   * In bytes per second; a datagram waits for earlier ones to be sent. Defaults to unlimited,
   * except that RPC messages larger than a datagram travel at 125 MB/s.
   */
  readonly bandwidth?: number | undefined;
  /** The queue capacity in bytes, beyond which datagrams are dropped. Defaults to unlimited. */
  readonly queue?: number | undefined;
};

export const reliableLink: LinkDials = {
  latency: { kind: 'uniform', min: 0.5, max: 3 },
  loss: 0,
  duplication: 0,
};
export const unreliableLink: LinkDials = {
  latency: { kind: 'uniform', min: 0, max: 27 },
  loss: 0.1,
  duplication: 0.02,
};
export const reorderingLink: LinkDials = {
  ...unreliableLink,
  reorder: { part: 2 / 3, later: { kind: 'uniform', min: 200, max: 2200 } },
};

/** A message in flight. RPC messages use this type too, and may exceed the datagram size limit. */
export type Datagram = {
  readonly id: MessageId;
  readonly from: NodeId;
  readonly to: NodeId;
  /** Its 0-based index on its link (`id` is unique in the run), or -1 if the scenario forged it. */
  readonly number: number;
  readonly packed: PackedValue;
  /** When it was sent, in µs. */
  readonly sentAt: number;
};
