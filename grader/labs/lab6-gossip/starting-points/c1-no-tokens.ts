/** Starting point for step C1: a replica serves every session without checking its token. */
import { PerWriterReplica, TombstoneCopy } from '../mutants/shared/per-writer-order.ts';
import { startWithReplica } from '../mutants/shared/start-with.ts';

class Student extends PerWriterReplica {
  protected override canServe(): boolean {
    return true;
  }
}

export const start = startWithReplica(Student, TombstoneCopy);
