import type { Millis, NodeId } from '../env.ts';
import type { KernelEnd } from './kernel.ts';
import type { LinkDials } from '../data/datagram.ts';
import type { TraceEvent } from './trace.ts';

export type DiskDials = {
  /** The fixed cost of each save, in ms. */
  readonly latency: Millis;
  /** In bytes per second. */
  readonly bandwidth: number;
};

export type WorldOptions = {
  /** The seed that determines the whole run. */
  readonly seed: string;
  readonly network?: LinkDials;
  readonly disk?: Partial<DiskDials>;
  /** The order of simultaneous events: as scheduled or random. By default, the seed decides. */
  readonly order?: 'scheduled' | 'drawn';
  /** Called synchronously for every event, in order. */
  readonly observers?: readonly ((event: TraceEvent) => void)[];
  /** Called for each `env.sleep`, since the trace has no event for sleeps. */
  readonly onSleep?: (node: NodeId, ms: Millis) => void;
  /** Whether waking up from a sleep of `ms` is exempt from the limit on events. */
  readonly isExemptSleep?: (ms: Millis) => boolean;
  /** Hooks that track which node's code is running, so that a hang can be attributed to it. */
  readonly watchdog?: {
    /** Called at the start of a run, before any node's code. */
    runBegins(): void;
    nameNode(index: number, id: NodeId): void;
    enterNode(index: number, at: Millis): void;
    /** Called after an event and its microtasks, when no node's code is running. */
    leaveNode(): void;
    /**
     * Wraps an effect when a node requests it. The effect may run later, after a save, so the
     * wrapper lets an observer attribute the resulting event to the code that requested it.
     */
    readonly bindEffect?: (perform: () => void) => () => void;
    /** Called when an RPC gets its reply or times out. The trace has no event for a timeout. */
    readonly closeCall?: (call: number) => void;
  };
  /** The virtual time in ms, and the number of events, after which the run is ended. */
  readonly limits?: { readonly time?: Millis; readonly events?: number };
};

export type RunEnd = {
  readonly end: KernelEnd;
  /** The scenario's exception or unhandled rejection, if any. */
  readonly error?: unknown;
  readonly at: Millis;
  readonly events: number;
  /** A hash of the whole run. Identical runs have equal digests. */
  readonly digest: string;
};
