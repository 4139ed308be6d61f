/** Given. The contracts of the three services. You choose the message and disk formats. */
import type { Env, Millis, NodeId } from '#harness';

/** Any string of at most MAX_TEXT characters, including '' and '__proto__'. */
export type Text = string;
/** Keys are independent of each other. */
export type Key = Text;
/** A key's value, or null if the key has never been written. */
export type Value = Text | null;

/**
 * The kinds of fault. Without faults, each message arrives once, but not always in order.
 *
 * - `loss`: messages are lost, duplicated and arbitrarily delayed.
 * - `failover`: any one server stops permanently, after five seconds without a fault.
 * - `death`: any minority of the servers stops permanently, at any moment.
 * - `partition`: any links are temporarily disconnected.
 * - `restart`: any or all servers crash, lose their memory and restart from disk.
 * - `clock`: servers are paused, and their clocks run at one tenth or ten times normal speed.
 */
export const FAULTS = ['loss', 'failover', 'death', 'partition', 'restart', 'clock'] as const;
export type Fault = (typeof FAULTS)[number];

/** The grader injects only the faults that you claim to survive. */
export type Claim = { readonly survives: readonly Fault[] };

/**
 * Part A. Clients may call any server, and calls may be concurrent, even on one server. A call
 * never fails: it waits until it can be answered, and takes effect atomically before it returns. If
 * its server crashes first, the call may take effect at any point after it was made, or never.
 */
export interface Register {
  readonly claim: Claim;
  get(key: Key): Promise<Value>;
  put(key: Key, value: Text): Promise<void>;
}

/** Part B. Calls follow the same rules as in part A. */
export interface Consensus {
  readonly claim: Claim;
  /** Returns the value decided for this key, which this call or another call proposed. */
  propose(key: Key, value: Text): Promise<Text>;
}

/** Part C. */
export interface Store extends Register {
  /** Writes `value` if the key holds `expected`. Either way, returns the key's previous value. */
  cas(key: Key, expected: Value, value: Text): Promise<Value>;
}

/** The service that the servers provide in a run. */
export type Workload = 'register' | 'consensus' | 'store';

export type Config = {
  readonly workload: Workload;
  /** All 3 to 5 servers, including this one. The order is the same everywhere and never changes. */
  readonly servers: readonly NodeId[];
};

// oxlint-disable-next-line typescript/no-explicit-any -- the protocol and the cells are yours
type Any = any;
/** Accepts any requests and cells. For type checking, use Env<YourProtocol, YourCells>. */
export type AnyEnv = Env<Any, Any> & Env<Record<string, (args: Any) => Any>, Record<string, Any>>;

export type Start = (env: AnyEnv, config: Config) => Register | Consensus | Store;

/**
 * Once faults have ended, every call must return within this many ms. Dead servers never restart.
 * If you claim `death`, a minority may also stay partitioned, and only the majority must answer.
 */
export const ANSWER_TIME: Millis = 10_000;

/** The maximum message delay in ms when there are no faults. */
export const MAX_DELAY: Millis = 50;

/** The maximum key or value length. A run has at most 300 calls and 10,000 characters in total. */
export const MAX_TEXT = 200;
