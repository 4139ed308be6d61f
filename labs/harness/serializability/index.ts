/** A strict serializability checker for transaction histories. */
export { hasWritten, TransactionChecker } from './transaction-checker.ts';
export type { Dependency, Transaction, TransactionCommand, TransactionError } from './history.ts';
