import type { EventOf } from '#harness';
import type { Books } from '../../../../labs/lab1-rpc/types.ts';
import { isFields } from '../../../kit/values.ts';

type Write = { readonly memo: string; readonly receipt: number };

/**
 * The writes that a bank has executed in memory since it last started. If one save adds more
 * entries than fit in `lastPage` (a group commit), this is the only record of the older ones.
 */
export class WriteHistory {
  /** Whether the steps behind some save ran in several orders, of which we assumed the last. */
  isAmbiguous = false;
  #life = 0;
  #writes: (Write & { readonly dropped: string })[] = [];

  record({ name, life, data }: EventOf<'probe'>): void {
    if (name !== 'step' || !isFields(data)) return;
    if (life !== this.#life) [this.#life, this.#writes] = [life, []];
    const { memo, receipts, dropped } = data;
    if (typeof memo === 'string' && typeof dropped === 'string')
      this.#writes.push({ memo, receipt: Number(receipts), dropped });
  }

  /**
   * Returns the writes between receipt `known` and the start of `lastPage`, oldest first.
   *
   * Each was pushed out of `lastPage` by a later write. A server may run a step and discard the
   * result, so we work backward from the newest entry, and use only the steps that led up to it.
   */
  findSkipped({ receipts, lastPage }: Books, known: number): Write[] {
    const pageSize = lastPage.length;
    if (receipts - pageSize <= known) return [];
    const memos = lastPage.map((entry) => entry?.memo).toReversed();
    const skipped: Write[] = [];
    for (const { memo, receipt, dropped } of this.#writes.toReversed()) {
      if (receipt !== receipts - skipped.length || memo !== memos[skipped.length]) continue;
      if (receipt - pageSize <= known) break;
      memos.push(dropped);
      skipped.push({ memo: dropped, receipt: receipt - pageSize });
    }
    this.isAmbiguous ||= this.#writes.some(({ memo, receipt, dropped }) => {
      const assumed = skipped[receipts - receipt];
      return assumed && memo === memos[receipts - receipt] && dropped !== assumed.memo;
    });
    return skipped.toReversed();
  }
}
