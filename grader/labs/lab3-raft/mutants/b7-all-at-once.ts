import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, Index } from '../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { entriesFrom } from '../../../../solutions/lab3-raft/log.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader sends all missing entries in one message, however many there are.',
  killers: ['3b-away'],
  rule: 'wire-format',
});

class Leads extends Leadership {
  protected override appendEntriesArgs(nextIndex: Index): AppendEntriesArgs {
    const entries = entriesFrom(this.server.log, nextIndex, Infinity);
    return { ...super.appendEntriesArgs(nextIndex), entries };
  }
}

export const start = startWithLeader(Leads);
