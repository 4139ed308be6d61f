/** Helpers for mutants: each starts the solution with a class or a few functions replaced. */
import { startWith, type Start } from '../../../../../labs/lab5-sharding/node.ts';
import type { RoutedClerk } from '../../../../../solutions/lab5-sharding/clerk.ts';
import { Configs } from '../../../../../solutions/lab5-sharding/configs.ts';
import { ShardController } from '../../../../../solutions/lab5-sharding/controller.ts';
import { createGroupWith, type ShardGroup } from '../../../../../solutions/lab5-sharding/group.ts';
import type { HoldingDecisions } from '../../../../../solutions/lab5-sharding/holdings.ts';
import { parts } from '../../../../../solutions/lab5-sharding/index.ts';
import type { LockingStore } from '../../../../../solutions/lab5-sharding/locks.ts';
import {
  TransactionGroup,
  type TransactionalClerk,
} from '../../../../../solutions/lab5-sharding/transactions.ts';

// ---- Configurations and controllers ----

export const startWithConfigs = (OwnConfigs: typeof Configs): Start =>
  startWith({
    ...parts,
    createController: (env, directory) =>
      new ShardController(env, new OwnConfigs(env, directory)).start(),
  });

export const startWithController = (Controller: typeof ShardController): Start =>
  startWith({
    ...parts,
    createController: (env, directory) => new Controller(env, new Configs(env, directory)).start(),
  });

/** Starts a controller that passes a shard's key-value pairs through `change` as it moves them. */
export const startWithPairs = (change: (pairs: string[][]) => string[][]): Start =>
  startWithController(
    class Mutant extends ShardController {
      protected override ask(to: readonly string[], method: never, args: never): Promise<never> {
        const { state, ...move } = args as { readonly state?: { readonly data: object } | null };
        const data: unknown = state && Object.fromEntries(change(Object.entries(state.data)));
        const changed = state ? { ...move, state: { ...state, data } } : args;
        return super.ask(to, method, changed as never) as Promise<never>;
      }
    },
  );

// ---- Groups ----

export const startWithGroup = (Group: typeof ShardGroup): Start =>
  startWith({
    ...parts,
    createGroup: (env, group, _directory, createRaft) => new Group(env, group, createRaft).start(),
  });

export const startWithDecisions = (decisions: HoldingDecisions): Start =>
  startWith({ ...parts, createGroup: createGroupWith(decisions) });

export const startWithTransactionGroup = (Group: typeof TransactionGroup): Start =>
  startWith({
    ...parts,
    createTransactionGroup: (env, group, _directory, createRaft) =>
      new Group(env, group, createRaft).start(),
  });

export const startWithStore = (Store: typeof LockingStore): Start =>
  startWith({
    ...parts,
    createTransactionGroup: (env, group, _directory, createRaft) =>
      new TransactionGroup(env, group, createRaft, new Store()).start(),
  });

// ---- Clerks ----

export const startWithClerk = (Clerk: typeof RoutedClerk): Start =>
  startWith({
    ...parts,
    createClerk: (env, directory) => new Clerk(env, new Configs(env, directory)),
  });

export const startWithTransactionClerk = (Clerk: typeof TransactionalClerk): Start =>
  startWith({ ...parts, createTransactionClerk: (env, directory) => new Clerk(env, directory) });
