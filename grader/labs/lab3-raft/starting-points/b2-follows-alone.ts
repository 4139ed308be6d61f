/** Before step B2: followers accept entries, but leaders can't propose any. */
import { todo } from '#harness';
import { CommitsNothing } from './b3-commits-nothing.ts';
import { startWithServer } from '../mutants/shared/start-with.ts';

class FollowsAlone extends CommitsNothing {
  override propose(): never {
    return todo('B2');
  }
}

export const start = startWithServer(FollowsAlone);
