/** The solution, with a loop in each server, clerk and controller that wakes up on a timer. */
import type { Millis } from '#harness';
import { startWith, type Start } from '../../../../labs/lab5-sharding/node.ts';
import { parts } from '../../../../solutions/lab5-sharding/index.ts';
import {
  createTransactionClerk,
  createTransactionGroup,
} from '../../../../solutions/lab5-sharding/transactions.ts';
import { pollInbox } from '../../poll-inbox.ts';

export const startWithPace = ({ inbox }: { readonly inbox: Millis }): Start =>
  startWith({
    ...parts,
    createGroup: (env, ...rest) => parts.createGroup(pollInbox(env, inbox), ...rest),
    createClerk: (env, ...rest) => parts.createClerk(pollInbox(env, inbox), ...rest),
    createController: (env, ...rest) => parts.createController(pollInbox(env, inbox), ...rest),
    createTransactionGroup: (env, ...rest) =>
      createTransactionGroup(pollInbox(env, inbox), ...rest),
    createTransactionClerk: (env, ...rest) =>
      createTransactionClerk(pollInbox(env, inbox), ...rest),
  });
