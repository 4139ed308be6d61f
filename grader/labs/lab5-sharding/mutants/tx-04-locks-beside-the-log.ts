import type { Args, Reply } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { ShardProtocol } from '../../../../labs/lab5-sharding/types.ts';
import { TransactionGroup } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server keeps locks only in its memory, and not in the log.',
  killers: ['5d-half-told', '5d-transfers'],
  rule: 'tx/all-or-nothing',
});

class Mutant extends TransactionGroup {
  override start(): this {
    super.start();
    this.env.rpc.handle('PrepareTransaction', (args) => this.prepareInMemory(args));
    return this;
  }

  prepareInMemory(args: Args<ShardProtocol, 'PrepareTransaction'>) {
    const reply = this.apply(0, { transaction: 'prepare', ...args });
    return reply as Reply<ShardProtocol, 'PrepareTransaction'>;
  }
}

export const start = startWithTransactionGroup(Mutant);
