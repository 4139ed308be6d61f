import { defineMutant } from '#kit/mutant';
import type { Plain } from '#harness';
import type { Index } from '#lab3';
import { TransactionGroup } from '../../../../solutions/lab5-sharding/transactions.ts';
import { startWithTransactionGroup } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A group replies `ok` to a decision for a shard that it has given away.',
  killers: ['5d-locks-move'],
  rule: 'tx/unlocks-its-keys',
});

class Mutant extends TransactionGroup {
  override apply(index: Index, command: Plain): Plain {
    const result = super.apply(index, command);
    const { transaction } = Object(command) as { transaction?: string };
    return transaction === 'decide' ? { status: 'ok' } : result;
  }
}

export const start = startWithTransactionGroup(Mutant);
