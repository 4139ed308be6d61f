import type { Env, NodeId } from '#harness';
import type { Key, Text, Value } from '../../../../../labs/lab7-project/types.ts';

export type View = {
  readonly number: number;
  readonly primary: NodeId;
  /** With no backup, the primary answers alone and failover is impossible. */
  readonly backup: NodeId | null;
};

export type Operation =
  | { readonly kind: 'get'; readonly key: Key }
  | { readonly kind: 'put'; readonly key: Key; readonly value: Text }
  | { readonly kind: 'cas'; readonly key: Key; readonly expected: Value; readonly value: Text };

/** Retries reuse the ID, so a command enters the log only once. */
export type Command = Operation & { readonly id: string };

/** If `found` is missing, the caller must retry. */
export type Outcome = { readonly view: View; readonly found?: Value };

/** The suffix of the primary's log that starts at index `from`. */
export type Copy = {
  readonly view: View;
  readonly from: number;
  readonly commands: readonly Command[];
};

export type ServerEnv = Env<{
  /** `ready` is the last view in which the sender, as primary, brought its backup up to date. */
  Ping(args: { ready: number }): View;
  Execute(command: Command): Outcome;
  Copy(copy: Copy): boolean;
}>;
