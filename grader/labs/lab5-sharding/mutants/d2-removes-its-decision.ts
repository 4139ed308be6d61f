import { defineMutant } from '#kit/mutant';
import type { NodeId } from '#harness';
import { start as kvNode, type Clerk } from '#lab4';
import { decisionKey, type ClientEnv } from '../../../../labs/lab5-sharding/types.ts';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk deletes its decision from the directory after it has notified a group.',
  killers: ['5d-lost-decision'],
  rule: 'tx/decided-once',
});

class Mutant extends TransactionalClerk {
  readonly #directory: Clerk;

  constructor(env: ClientEnv, directory: readonly NodeId[]) {
    super(env, directory);
    this.#directory = kvNode.createClerk(env, directory);
  }

  protected override async sendDecision(
    ...told: Parameters<TransactionalClerk['sendDecision']>
  ): Promise<void> {
    await super.sendDecision(...told);
    await this.#directory.call({ op: 'put', key: decisionKey(told[0]), value: null });
  }
}

export const start = startWithTransactionClerk(Mutant);
