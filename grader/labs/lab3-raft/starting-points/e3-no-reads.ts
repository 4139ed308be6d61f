/** Before step E3: pre-vote and transfer work, but reads aren't implemented. */
import { todo } from '#harness';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { ChallengeServer } from '../../../../solutions/lab3-raft/challenges.ts';

export class NoReads extends ChallengeServer {
  override readIndex(): never {
    return todo('E3');
  }
}

export const start = startWith({ createRaft: (...args) => new NoReads(...args).start() });
