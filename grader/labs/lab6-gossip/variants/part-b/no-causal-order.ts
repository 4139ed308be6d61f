/** Until part C, a write may be applied before the one that it supersedes. */
import { PerWriterReplica, TombstoneCopy } from '../../mutants/shared/per-writer-order.ts';
import { startWithReplica } from '../../mutants/shared/start-with.ts';

export const start = startWithReplica(PerWriterReplica, TombstoneCopy);
