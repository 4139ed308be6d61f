/** Before step E2: pre-vote works, but leadership transfer isn't implemented. */
import { todo } from '#harness';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { NoReads } from './e3-no-reads.ts';

class NoTransfer extends NoReads {
  override transferLeadership(): never {
    return todo('E2');
  }
}

export const start = startWith({ createRaft: (...args) => new NoTransfer(...args).start() });
