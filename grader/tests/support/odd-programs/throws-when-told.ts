/** A Raft that throws when a particular command is proposed. */
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { parts } from '../../../../solutions/lab3-raft/index.ts';

export const start = startWith({
  createRaft(...args) {
    const raft = parts.createRaft(...args);
    return {
      status: () => raft.status(),
      snapshot: (index, data) => raft.snapshot(index, data),
      propose(command) {
        if (command === 'throw') throw new RangeError('as it was told');
        return raft.propose(command);
      },
    };
  },
});
