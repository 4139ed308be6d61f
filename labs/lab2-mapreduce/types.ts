/** Given. The types that describe a job, and the APIs available to its nodes. */
import type { Env, Millis, Plain, Protocol } from '#harness';

export type Key = string;
export type Value = string;
export type Pair = readonly [key: Key, value: Value];
export type FileName = string;

/** The coordinator's view of a job. */
export interface Plan {
  /** There is one map task for each input file. */
  readonly inputs: readonly FileName[];
  /** The number of reduce tasks, and of output files: R in the paper. */
  readonly reducers: number;
}

/** A worker's view of a job. It is the same on every worker. */
export interface Job extends Plan {
  /** Maps the entire contents of an input file. Deterministic, and takes CPU time. */
  map(input: FileName, text: string): Promise<readonly Pair[]>;
  /** Reduces all the values for a key, which may be in any order. Takes CPU time. */
  reduce(key: Key, values: readonly Value[]): Promise<Value>;
  /** Returns the index of the reduce task that handles `key`, from 0 to `reducers` - 1. */
  partition(key: Key): number;
}

/** The file system that all workers share. Its operations take time but never fail. */
export interface Files {
  /** Reads an input file. No other file can be read. */
  read(input: FileName): Promise<string>;
  /**
   * Replaces a file's contents. Not atomic: until the call resolves, readers see a partial file. If
   * the worker crashes during the write, the file may stay incomplete forever.
   */
  write(name: FileName, text: string): Promise<void>;
  /** Renames atomically, replacing `to` if it exists. Resolves to false if `from` doesn't exist. */
  rename(from: FileName, to: FileName): Promise<boolean>;
}

/** The cells (keys on `env.disk`) that survive a crash. You decide what to store in `memory`. */
export interface Cells {
  memory: Plain;
}

/** A node's environment, parameterized by your RPC protocol. */
export type NodeEnv<P extends Protocol<P>> = Env<P, Cells>;

/**
 * Returns the name of a reduce task's output file. The file has one `key value` line per key,
 * sorted by comparing the keys with `<`.
 */
export const outputName = (partition: number): FileName => `out-${partition}`;

/** A worker that hasn't replied for this many milliseconds may be treated as dead. */
export const SILENCE: Millis = 1000;
