/** Before step B3: the leader's log is replicated, but nothing is committed. */
import { BacksUpOneByOne } from './b4-backs-up-one-by-one.ts';
import { startWithServer } from '../mutants/shared/start-with.ts';

export class CommitsNothing extends BacksUpOneByOne {
  override commitTo(): void {
    // Implemented in step B3.
  }
}

export const start = startWithServer(CommitsNothing);
