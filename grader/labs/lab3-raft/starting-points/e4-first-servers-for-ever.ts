/** Before step E4: pre-vote, transfer and reads work, but membership is fixed. */
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { ChallengeServer } from '../../../../solutions/lab3-raft/challenges.ts';

export const start = startWith({ createRaft: (...args) => new ChallengeServer(...args).start() });
