/** Before step B2: a follower takes what a leader sends, and no leader has anything to send. */
import { todo } from '#harness';
import { CommitsNothing } from './b3-commits-nothing.ts';
import { startWithServer } from '../mutants/shared/start-with.ts';

class FollowsAlone extends CommitsNothing {
  override propose(): never {
    return todo('B2');
  }
}

export const start = startWithServer(FollowsAlone);
