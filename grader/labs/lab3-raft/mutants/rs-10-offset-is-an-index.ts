import { defineMutant } from '#kit/mutant';
import {
  MAX_ENTRIES,
  type AppendEntriesArgs,
  type Index,
} from '../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After a snapshot, a leader looks up entries as if its log still began with entry 1.',
  killers: ['3d-install', '3d-swarm'],
  rule: 'log-matching',
});

class Leads extends Leadership {
  protected override appendEntriesArgs(nextIndex: Index): AppendEntriesArgs {
    const entries = this.server.log.entries.slice(nextIndex - 1, nextIndex - 1 + MAX_ENTRIES);
    return { ...super.appendEntriesArgs(nextIndex), entries };
  }
}

export const start = startWithLeader(Leads);
