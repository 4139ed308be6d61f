import type { NodeId, TraceEvent } from '#harness';
import type { Books } from '../../../../labs/lab1-rpc/types.ts';
import { WriteHistory } from '../rules/write-history.ts';

type Bank = { readonly writes: WriteHistory; readonly memos: Set<string>; receipts: number };

/** Tracks the calls that were saved in a batch so large that they never appeared in `lastPage`. */
export class GroupCommits {
  readonly #banks = new Map<NodeId, Bank>();

  has(node: NodeId, memo: string): boolean {
    return this.#bank(node).memos.has(memo);
  }

  observe(event: TraceEvent): void {
    if (event.type === 'probe') return this.#bank(event.node).writes.record(event);
    if (event.type !== 'durable' && !(event.type === 'torn' && event.kept)) return;
    const books = event.cells['books'] as Books | undefined;
    // The rules report a malformed ledger.
    if (!books || !Array.isArray(books.lastPage) || !Number.isInteger(books.receipts)) return;
    const bank = this.#bank(event.node);
    const skipped = bank.writes.findSkipped(books, bank.receipts);
    for (const { memo } of skipped) bank.memos.add(memo);
    bank.receipts = books.receipts;
  }

  #bank(node: NodeId): Bank {
    const bank = this.#banks.get(node) ?? {
      writes: new WriteHistory(),
      memos: new Set(),
      receipts: 0,
    };
    this.#banks.set(node, bank);
    return bank;
  }
}
