/** Before step B3: all logs become the leader's, and nothing is committed. */
import { BacksUpOneByOne } from './b4-backs-up-one-by-one.ts';
import { startWithServer } from '../mutants/shared/start-with.ts';

export class CommitsNothing extends BacksUpOneByOne {
  override commitTo(): void {
    // That is step B3.
  }
}

export const start = startWithServer(CommitsNothing);
