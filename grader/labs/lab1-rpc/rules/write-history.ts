import type { EventOf } from '#harness';
import type { Books } from '../../../../labs/lab1-rpc/types.ts';
import { isFields } from '../../../kit/values.ts';

type Write = { readonly memo: string; readonly receipt: number };

/**
 * The writes that a bank has executed in memory since it last started. If one save adds more
 * entries than fit in `lastPage` (a group commit), this is the only record of the older ones.
 */
export class WriteHistory {
  #life = 0;
  #writes: (Write & { readonly previous: string })[] = [];

  record({ name, life, data }: EventOf<'probe'>): void {
    if (name !== 'step' || !isFields(data)) return;
    if (life !== this.#life) [this.#life, this.#writes] = [life, []];
    const { memo, receipts, previous } = data;
    if (typeof memo === 'string' && typeof previous === 'string')
      this.#writes.push({ memo, receipt: Number(receipts), previous });
  }

  /**
   * Returns the writes between receipt `known` and the start of `lastPage`, oldest first.
   *
   * A server may run a step and discard the result, so several writes can share a receipt. Each
   * write names the entry that it followed, so we follow those links back from the newest entry.
   */
  findSkipped({ receipts, lastPage }: Books, known: number): Write[] {
    const lastSkipped = receipts - lastPage.length;
    if (lastSkipped <= known) return [];
    const skipped: Write[] = [];
    let [receipt, memo] = [receipts, lastPage.at(-1)?.memo];
    for (const write of this.#writes.toReversed()) {
      if (write.receipt !== receipt || write.memo !== memo) continue;
      const listed = lastPage[receipt - lastSkipped - 2];
      if (listed && listed.memo !== write.previous) continue;
      [receipt, memo] = [receipt - 1, write.previous];
      if (receipt <= known) break;
      if (!listed) skipped.push({ memo, receipt });
    }
    return skipped.toReversed();
  }
}
