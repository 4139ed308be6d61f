import type { Millis, NodeId, Plain } from '../env.ts';
import type { Fate } from '../faults/fates.ts';
import type { LinkDials } from '../data/datagram.ts';
import type { FaultKind, FaultPlan } from '../faults/plan.ts';
import type { DiskDials } from '../world/world-options.ts';

/** One action of a scenario, as data that `Recorder` writes and `Replayer` reads. */
export type ScriptAction =
  /** Adds a node without starting it. `role` is the node's startup configuration. */
  | { readonly do: 'add'; readonly node: NodeId; readonly role: Plain }
  | { readonly do: 'start'; readonly node: NodeId }
  | {
      readonly do: 'invoke';
      readonly node: NodeId;
      readonly method: string;
      readonly args: readonly Plain[];
    }
  /** Starts a fault that lasts for `for` ms, or until an `end` action. */
  | { readonly do: 'begin'; readonly id: string; readonly fault: FaultKind; readonly for?: Millis }
  | { readonly do: 'end'; readonly id: string }
  | { readonly do: 'plan'; readonly plan: FaultPlan }
  /** Changes the default link settings (*dials*), such as latency and loss rate. */
  | { readonly do: 'dials'; readonly dials: LinkDials }
  /** Sends a forged message that appears to come from `from`. */
  | {
      readonly do: 'forge';
      readonly from: NodeId;
      readonly to: NodeId;
      readonly message: Plain;
      readonly after: Millis;
    }
  /** Delivers a datagram that the scenario held back, or a copy of one. */
  | { readonly do: 'release'; readonly datagram: DatagramName; readonly copy: number }
  /** Declares a calm period, in which the nodes must make progress. */
  | { readonly do: 'calm' }
  | { readonly do: 'note'; readonly text: string }
  /** Ends the scenario. */
  | { readonly do: 'finish' };

/**
 * Identifies a datagram by its link, its message name, and how many with that name preceded it on
 * the link. Unlike a message ID, this is stable when *shrinking* (minimizing a failing run) removes
 * unrelated events.
 */
export type DatagramName = string;

/** Names a message. Equivalent messages must get the same name in every run. */
export type NameMessage = (message: Plain, from: NodeId, to: NodeId) => string;

/**
 * Maps the name of a datagram being sent to its name in the script. The two can differ if shrinking
 * has removed calls from the script.
 */
export type MatchDatagram = (name: DatagramName, at: Millis) => DatagramName;

/**
 * When a step runs. With `after`, it runs after that many simulator events in the microsecond `at`.
 * With `on`, it runs during a trace event: `durable bank #3` is node `bank`'s third durable save,
 * and `durable bank` is its first one at or after `at`.
 */
export type StepTime =
  | { readonly at: Millis; readonly after: number; readonly on?: never }
  | { readonly at: Millis; readonly on: string; readonly after?: never };

export type ScriptStep = StepTime & { readonly action: ScriptAction };

/**
 * A recorded run, as plain data: the scenario's actions and each datagram's *fate* (whether and
 * when it arrives). Together with the nodes' program, it determines the run.
 */
export type Script = {
  /** Determines the rest: timer order, `env.random`, and whether an interrupted save survives. */
  readonly seed: string;
  readonly network: LinkDials;
  readonly disk: DiskDials;
  readonly limits: { readonly time: Millis; readonly events: number };
  /** When the run was stopped, if the scenario didn't finish. */
  readonly until?: Millis;
  readonly steps: readonly ScriptStep[];
  /** The start time of each triggered fault, by fault ID. */
  readonly fired: readonly (readonly [string, Millis])[];
  readonly fates: readonly (readonly [DatagramName, Fate])[];
};
