import type { Millis, NodeId } from '../env.ts';
import type { KernelEnd } from './kernel.ts';
import type { LinkDials } from '../data/datagram.ts';
import type { TraceEvent } from './trace.ts';

export type DiskDials = {
  /** ms that a save takes, whatever its size. */
  readonly latency: Millis;
  /** Bytes a second. */
  readonly bandwidth: number;
};

export type WorldOptions = {
  /** The whole run is a function of it. */
  readonly seed: string;
  readonly network?: LinkDials;
  readonly disk?: Partial<DiskDials>;
  /**
   * Events of one instant in the order of scheduling,
   * or in a drawn one; the seed decides unless said.
   */
  readonly order?: 'scheduled' | 'drawn';
  /** Told of every event, in order, as it happens. */
  readonly observers?: readonly ((event: TraceEvent) => void)[];
  /** Told of each sleep of a node: the trace has no event for it. */
  readonly onSleep?: (node: NodeId, ms: Millis) => void;
  /** Told which node's code is about to run: a watchdog must know whom to blame. */
  readonly watchdog?: {
    /** A run begins: no node's code runs yet. */
    runBegins(): void;
    nameNode(index: number, id: NodeId): void;
    enterNode(index: number, at: Millis): void;
    /** An event has ended, with all its promise jobs: no node's code runs. */
    leaveNode(): void;
    /**
     * A node's code asks for an effect, which may have to wait for a save. The function that this
     * returns is called in its place, so an observer can tell which code an event comes from.
     */
    readonly bindEffect?: (perform: () => void) => () => void;
    /** An RPC got its reply or timed out. The trace has no event for a timeout. */
    readonly closeCall?: (call: number) => void;
  };
  /** Virtual ms and events after which a run is ended. */
  readonly limits?: { readonly time?: Millis; readonly events?: number };
};

export type RunEnd = {
  readonly end: KernelEnd;
  /** What the story threw, or left unhandled, if it did. */
  readonly error?: unknown;
  readonly at: Millis;
  readonly events: number;
  readonly digest: string;
};
