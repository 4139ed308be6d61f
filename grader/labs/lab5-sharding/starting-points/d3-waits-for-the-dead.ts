/**
 * Starting point for step D3: decisions are recorded in the directory, but other clerks never check
 * them.
 */
import { startWith, type Parts } from '../../../../labs/lab5-sharding/node.ts';
import type { CreateGroup, CreateTransactionClerk } from '../../../../labs/lab5-sharding/types.ts';
import { LockingStore } from '../../../../solutions/lab5-sharding/locks.ts';
import { TransactionalClerk } from '../../../../solutions/lab5-sharding/transactions.ts';
import { LockKeepingGroup, partsWithoutMovingLocks } from './d4-locks-stay-behind.ts';

export class PatientClerk extends TransactionalClerk {
  protected override async abortIfOverdue(): Promise<void> {}
}

/** Assumes that a prepare request never arrives after its transaction has ended. */
class ForgetfulStore extends LockingStore {
  protected override isDecided(): boolean {
    return false;
  }
}

const createTransactionClerk: CreateTransactionClerk = (env, directory) =>
  new PatientClerk(env, directory);

const createTransactionGroup: CreateGroup = (env, group, _directory, createRaft) =>
  new LockKeepingGroup(env, group, createRaft, new ForgetfulStore()).start();

export const partsWithoutRescue: Parts = {
  ...partsWithoutMovingLocks,
  createTransactionClerk,
  createTransactionGroup,
};

export const start = startWith(partsWithoutRescue);
