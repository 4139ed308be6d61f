import {
  MAX_ENTRIES,
  type AppendEntriesArgs,
  type Index,
} from '../../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../../solutions/lab3-raft/leadership.ts';
import { entriesFrom, termAt } from '../../../../../solutions/lab3-raft/log.ts';

/** Omits the solution's nextIndex assertion, so that the rules get to see the bad request. */
export class UncheckedLeadership extends Leadership {
  protected override appendEntriesArgs(nextIndex: Index): AppendEntriesArgs {
    const { env, log, commitIndex } = this.server;
    return {
      term: this.term,
      leaderId: env.id,
      prevLogIndex: nextIndex - 1,
      prevLogTerm: termAt(log, nextIndex - 1) ?? 0,
      entries: entriesFrom(log, nextIndex, MAX_ENTRIES),
      leaderCommit: commitIndex,
    };
  }
}
