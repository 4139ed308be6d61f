/** A group that waits a little for a lock to be released before it replies `locked`. */
import type { Millis, Plain } from '#harness';
import type { NotDone } from '../../../../../labs/lab5-sharding/types.ts';
import { TransactionGroup } from '../../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionGroup } from '../../mutants/shared/start-with.ts';

/** Less than the clerk's timeout. */
const MAX_WAIT: Millis = 200;

class Variant extends TransactionGroup {
  protected override async submit<Reply>(command: Plain): Promise<Reply | NotDone> {
    const giveUpAt = this.env.now() + MAX_WAIT;
    for (;;) {
      const reply = await super.submit<Reply>(command);
      const { status } = reply as { readonly status: string };
      if (status !== 'locked' || this.env.now() >= giveUpAt) return reply;
      await this.env.sleep(10);
    }
  }
}

export const start = startWithTransactionGroup(Variant);
