import { startWith } from '../../../../../labs/lab3-raft/node.ts';
import { raftDecisions } from '../../../../../solutions/lab3-raft/raft-decisions.ts';
import { lastIndex, termAt } from '../../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../../solutions/lab3-raft/raft.ts';

const NONE = -1;

/** Like many Go implementations, always sends both hint fields, with -1 meaning "none". */
const explicit: typeof raftDecisions = {
  ...raftDecisions,
  conflictHint(log, prevLogIndex) {
    const conflictTerm = termAt(log, prevLogIndex);
    if (conflictTerm === undefined)
      return { conflictTerm: NONE, conflictIndex: lastIndex(log) + 1 };
    const hasMoreToSkip = termAt(log, prevLogIndex - 1) === conflictTerm;
    return hasMoreToSkip
      ? raftDecisions.conflictHint(log, prevLogIndex)
      : { conflictTerm, conflictIndex: NONE };
  },
  rewindProgress(log, progress, prevLogIndex, { conflictTerm = NONE, conflictIndex = NONE }) {
    return raftDecisions.rewindProgress(log, progress, prevLogIndex, {
      ...(conflictTerm !== NONE && { conflictTerm }),
      ...(conflictIndex !== NONE && { conflictIndex }),
    });
  },
};

export const start = startWith({
  createRaft: (env, servers, machine) => new RaftServer(env, servers, machine, explicit).start(),
});
