import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, Index } from '../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { entryAt } from '../../../../solutions/lab3-raft/log.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader sends `prevLogTerm` 0 if its snapshot covers the entry at `prevLogIndex`.',
  killers: ['3d-edge'],
  rule: 'names-own-entry',
});

class Leads extends Leadership {
  protected override appendEntriesArgs(nextIndex: Index): AppendEntriesArgs {
    const prevLogTerm = entryAt(this.server.log, nextIndex - 1)?.term ?? 0;
    return { ...super.appendEntriesArgs(nextIndex), prevLogTerm };
  }
}

export const start = startWithLeader(Leads);
