/** Starting point for step B2: groups answer requests, but clerks aren't implemented. */
import { todo } from '#harness';
import { startWith, type Parts } from '../../../../labs/lab5-sharding/node.ts';
import { partsWithoutMoves } from './b3-moves-nothing.ts';

export const partsWithoutClerks: Parts = {
  ...partsWithoutMoves,
  createClerk: () => ({ call: () => todo('B2') }),
};

export const start = startWith(partsWithoutClerks);
