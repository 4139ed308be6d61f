import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import { createPollingRaft } from './raft.ts';

export const start = startWith({
  createRaft: createPollingRaft({ ticker: 23, tally: 9, sender: 11, committer: 170, applier: 310 }),
});
