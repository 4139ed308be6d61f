/** Does what the assignment and its deepest hints say, and nothing more. */
import { startWith } from '../../../../../labs/lab5-sharding/node.ts';
import { balanced, nextConfig } from './balance.ts';
import { createClerk } from './clerk.ts';
import { createController } from './controller.ts';
import { createGroup } from './group.ts';
import { createTransactionClerk, createTransactionGroup } from './transactions.ts';

export const start = startWith({
  balanced,
  nextConfig,
  createGroup,
  createClerk,
  createController,
  createTransactionGroup,
  createTransactionClerk,
});
