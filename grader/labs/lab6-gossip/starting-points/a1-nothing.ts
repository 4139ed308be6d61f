/** Starting point for step A1: a replica can neither read nor write. */
import { todo } from '#harness';
import { Copy } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithCopy } from '../mutants/shared/start-with.ts';

class Student extends Copy {
  override find(): never {
    return todo('A1');
  }

  override findSuperseded(): never {
    return todo('A1');
  }
}

export const start = startWithCopy(Student);
