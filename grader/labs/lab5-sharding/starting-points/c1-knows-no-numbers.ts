/**
 * Starting point for step C1: a group checks configuration numbers only to recognize a repeated
 * freeze.
 */
import { startWith, type Parts } from '../../../../labs/lab5-sharding/node.ts';
import { createGroupWith } from '../../../../solutions/lab5-sharding/group.ts';
import {
  holdingDecisions,
  type HoldingDecisions,
} from '../../../../solutions/lab5-sharding/holdings.ts';
import { partsWithoutRecovery } from './c2-leaves-half-moves.ts';

export const decisionsWithoutNumbers: HoldingDecisions = {
  ...holdingDecisions,
  mayFreeze: () => true,
  hasGone: () => false,
  mayInstall: () => true,
  mayDelete: ({ isFrozen }) => isFrozen,
  afterDelete: () => undefined,
};

export const partsWithoutNumbers: Parts = {
  ...partsWithoutRecovery,
  createGroup: createGroupWith(decisionsWithoutNumbers),
};

export const start = startWith(partsWithoutNumbers);
