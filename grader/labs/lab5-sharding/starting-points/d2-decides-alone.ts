/**
 * Starting point for step D2: a clerk decides whether to commit, but doesn't record the decision.
 */
import { startWith, type Parts } from '../../../../labs/lab5-sharding/node.ts';
import type { CreateTransactionClerk } from '../../../../labs/lab5-sharding/types.ts';
import type { Decision } from '../../../../solutions/lab5-sharding/transactions.ts';
import { partsWithoutRescue, PatientClerk } from './d3-waits-for-the-dead.ts';

class LonelyClerk extends PatientClerk {
  protected override async decide(_id: string, commit: boolean): Promise<Decision> {
    return { commit, isOwn: true };
  }
}

const createTransactionClerk: CreateTransactionClerk = (env, directory) =>
  new LonelyClerk(env, directory);

const partsWithoutDecisions: Parts = { ...partsWithoutRescue, createTransactionClerk };

export const start = startWith(partsWithoutDecisions);
