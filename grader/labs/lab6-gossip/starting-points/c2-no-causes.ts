/** Starting point for step C2: tokens work, but a write may be shown before its causes. */
import { PerWriterReplica, TombstoneCopy } from '../mutants/shared/per-writer-order.ts';
import { startWithReplica } from '../mutants/shared/start-with.ts';

export const start = startWithReplica(PerWriterReplica, TombstoneCopy);
