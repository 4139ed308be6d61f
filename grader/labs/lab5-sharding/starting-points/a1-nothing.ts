/** Starting point for step A1: nothing is implemented. */
import { todo } from '#harness';
import { startWith } from '../../../../labs/lab5-sharding/node.ts';
import { partsWithoutConfigurations } from './a2-balances.ts';

export const start = startWith({ ...partsWithoutConfigurations, balanced: () => todo('A1') });
