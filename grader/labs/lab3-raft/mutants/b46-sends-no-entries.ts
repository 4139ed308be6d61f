import { defineMutant } from '#kit/mutant';
import type { AppendEntriesArgs, Index } from '../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader accepts commands, but sends only empty heartbeats.',
  killers: ['3b-concurrent'],
  rule: 'cluster-recovers',
});

class Mutant extends Leadership {
  protected override appendEntriesArgs(nextIndex: Index): AppendEntriesArgs {
    return { ...super.appendEntriesArgs(nextIndex), entries: [] };
  }
}

export const start = startWithLeader(Mutant);
