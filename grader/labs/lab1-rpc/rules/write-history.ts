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
  #writes: Write[] = [];

  record({ name, life, data }: EventOf<'probe'>): void {
    if (name !== 'step' || !isFields(data)) return;
    if (life !== this.#life) [this.#life, this.#writes] = [life, []];
    const { memo, value, receipts } = data;
    const isRead = isFields(value) && Object.keys(value).join() === 'balance';
    if (typeof memo === 'string' && !isRead) this.#writes.push({ memo, receipt: Number(receipts) });
  }

  /**
   * Returns the writes between receipt `known` and the start of `lastPage`, oldest first.
   *
   * A server may run a step and discard the result, so several writes can share a receipt. Working
   * backward, we take the last one that ran before the next entry, preferring a call that has no
   * other entry.
   */
  findSkipped(
    { receipts, lastPage }: Books,
    known: number,
    isSaved: (memo: string) => boolean,
  ): Write[] {
    const lastSkipped = receipts - lastPage.length;
    if (lastSkipped <= known) return [];
    const skipped: Write[] = [];
    const used = new Set<string>();
    let end = this.#writes.length;
    for (let receipt = receipts; receipt > known; receipt--) {
      const find = (fits: (memo: string) => boolean): number =>
        this.#writes.findLastIndex(
          (one, i) => i < end && one.receipt === receipt && fits(one.memo),
        );
      const listed = lastPage[receipt - lastSkipped - 1];
      const best = find((memo) =>
        listed ? memo === listed.memo : !used.has(memo) && !isSaved(memo),
      );
      end = best >= 0 ? best : find(() => true);
      const write = this.#writes[end];
      if (!write) break;
      used.add(write.memo);
      if (!listed) skipped.push(write);
    }
    return skipped.toReversed();
  }
}
