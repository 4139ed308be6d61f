/**
 * Starting point for step A3: the next configuration is computed, but never written to the
 * directory.
 */
import { todo } from '#harness';
import { startWith, type Parts } from '../../../../labs/lab5-sharding/node.ts';
import { partsWithoutGroups } from './b1-one-map.ts';

export const partsWithoutControllers: Parts = {
  ...partsWithoutGroups,
  createController: () => ({ change: () => todo('A3') }),
};

export const start = startWith(partsWithoutControllers);
