/** Starting point for step B1: `add` is the only supported write. */
import { todo } from '#harness';
import type { Change } from '../../../../labs/lab6-gossip/types.ts';
import { Copy, type WriteId } from '../../../../solutions/lab6-gossip/merge.ts';
import { startWithCopy } from '../mutants/shared/start-with.ts';

class Student extends Copy {
  override findSuperseded(change: Change): WriteId[] {
    if (change.kind === 'increment') return todo('B1');
    if (change.kind === 'put') return todo('B2');
    if (change.kind === 'remove') return todo('B3');
    return super.findSuperseded(change);
  }
}

export const start = startWithCopy(Student);
