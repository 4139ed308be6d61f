/** The whole-state design of the hints, in which the version vector replaces the tombstones. */
import {
  startWithoutTombstones,
  TombstoneFreeReplica,
} from '../../mutants/shared/tombstone-free-replica.ts';

export const start = startWithoutTombstones(TombstoneFreeReplica);
