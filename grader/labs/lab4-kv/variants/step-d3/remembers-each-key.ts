import type { Millis } from '#harness';
import type { Index } from '#lab3';
import type {
  ClientRequestArgs,
  ClientRequestReply,
  Operation,
} from '../../../../../labs/lab4-kv/types.ts';
import { SessionClerk } from '../../../../../solutions/lab4-kv/reads.ts';
import { startWithClerk } from '../../mutants/shared/start-with.ts';

/** The clerk tracks the last index it saw per key, so one key may be staler than another. */
export const withIndexPerKey = (Base: typeof SessionClerk): typeof SessionClerk =>
  class extends Base {
    readonly seenOf = new Map<string, Index>();

    protected override requestSessionRead(
      operation: Operation,
      deadline: Millis,
    ): Promise<ClientRequestReply | undefined> {
      this.seen = this.seenOf.get(operation.key) ?? 0;
      return super.requestSessionRead(operation, deadline);
    }

    protected override noteSeen({ operation: { key } }: ClientRequestArgs, seen: Index): void {
      this.seenOf.set(key, Math.max(this.seenOf.get(key) ?? 0, seen));
    }
  };

export const start = startWithClerk(withIndexPerKey(SessionClerk));
