/** A transaction returns as soon as its decision is recorded. The groups are notified later. */
import { startWith } from '../../../../../labs/lab5-sharding/node.ts';
import type { CreateTransactionClerk } from '../../../../../labs/lab5-sharding/types.ts';
import { parts } from '../../../../../solutions/lab5-sharding/index.ts';
import { TransactionalClerk } from '../../../../../solutions/lab5-sharding/transactions.ts';

class Variant extends TransactionalClerk {
  /**
   * A second clerk that notifies the groups in the background, one decision at a time. The main
   * clerk can't do this, because it may already be busy with its next call.
   */
  protected teller: TransactionalClerk | undefined;
  protected telling: Promise<void> = Promise.resolve();

  constructor(
    ...all: [...ConstructorParameters<typeof TransactionalClerk>, teller?: TransactionalClerk]
  ) {
    const [env, directory, teller] = all;
    super(env, directory);
    this.teller = teller;
  }

  protected override async tell(...asked: Parameters<TransactionalClerk['tell']>): Promise<void> {
    const teller = this.teller as Variant | undefined;
    if (!teller) return super.tell(...asked);
    this.telling = this.telling.then(() => teller.tell(...asked));
    this.env.spawn('tell', () => this.telling);
  }
}

const createTransactionClerk: CreateTransactionClerk = (env, directory) =>
  new Variant(env, directory, new Variant(env, directory));

export const start = startWith({ ...parts, createTransactionClerk });
