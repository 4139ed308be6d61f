/** The replicated state of one key: its value, and a receipt for each server's latest batch. */
import type { Text, Value } from '../../../../../labs/lab7-project/types.ts';

export type Operation =
  | { readonly kind: 'get' }
  | { readonly kind: 'put'; readonly value: Text }
  | { readonly kind: 'cas'; readonly expected: Value; readonly value: Text };

/** One server's calls on one key. Each server's batch numbers increase. */
export type Batch = { readonly number: number; readonly operations: readonly Operation[] };

/** A server can compute all of a batch's results from the key's value `before` the batch. */
type Receipt = { readonly number: number; readonly before: Value };

/** `receipts` is indexed by server. */
export type Ledger = { readonly value: Value; readonly receipts: readonly (Receipt | null)[] };

export function parseLedger(text: string | null): Ledger {
  return text === null ? { value: null, receipts: [] } : (JSON.parse(text) as Ledger);
}

export function apply(held: Value, operation: Operation): Value {
  if (operation.kind === 'get') return held;
  return operation.kind === 'put' || operation.expected === held ? operation.value : held;
}

/** Applies each server's batch unless it is already applied. Returns null if none is new. */
export function extend(ledger: Ledger, batches: readonly (Batch | undefined)[]): Ledger | null {
  let { value } = ledger;
  let changed = false;
  const receipts = batches.map((batch, server) => {
    const last = ledger.receipts[server] ?? null;
    if (!batch || batch.number <= (last?.number ?? 0)) return last;
    const before = value;
    value = batch.operations.reduce(apply, before);
    changed = true;
    return { number: batch.number, before };
  });
  return changed ? { value, receipts } : null;
}
