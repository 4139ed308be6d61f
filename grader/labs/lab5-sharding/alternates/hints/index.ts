/** This folder is generated from solutions/lab5-sharding/steps/. */
export * from '../../../../../labs/lab5-sharding/types.ts';

import { balanced, nextConfig } from './balance.ts';
import { createClerk } from './clerk.ts';
import { createController } from './controller.ts';
import { createGroup } from './group.ts';
import { startWith } from '../../../../../labs/lab5-sharding/node.ts';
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
