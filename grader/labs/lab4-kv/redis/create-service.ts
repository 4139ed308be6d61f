import { runCommand, STORE_COMMANDS, TRANSACTION_COMMANDS, type CommandTable } from './commands.ts';
import type { Service } from './connection.ts';
import type { StoreAccess } from './store-access.ts';
import { Transactions } from './transactions.ts';

/**
 * Offers a store's commands, followed by `added`. With transactions, every command on the store
 * goes through them, so that all of its values have stamps.
 * @param noTransactions says how to get transactions, unless the clerks have `transact`
 */
export function createService(
  store: StoreAccess,
  added: CommandTable,
  noTransactions?: string,
): Service {
  if (noTransactions !== undefined) {
    const table = new Map([...STORE_COMMANDS, ...added]);
    return {
      answer: (command, limit) => runCommand(table, store, command, limit),
      transactions: noTransactions,
    };
  }
  const table = new Map([...STORE_COMMANDS, ...TRANSACTION_COMMANDS, ...added]);
  const transactions = new Transactions(store, table);
  return { answer: (command, limit) => transactions.runOne(command, limit), transactions };
}
