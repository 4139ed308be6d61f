/** May apply a write before the one that it supersedes, which is allowed until part C. */
import { PerWriterReplica, TombstoneCopy } from '../../mutants/shared/per-writer-order.ts';
import { startWithReplica } from '../../mutants/shared/start-with.ts';

export const start = startWithReplica(PerWriterReplica, TombstoneCopy);
