import { defineMutant } from '#kit/mutant';
import type { InstallSnapshotArgs } from '../../../../labs/lab3-raft/types.ts';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader sends its own term as `lastIncludedTerm`.',
  killers: ['3d-install'],
  rule: 'snapshot-term',
});

class Leads extends Leadership {
  protected override installSnapshotArgs(): InstallSnapshotArgs {
    return { ...super.installSnapshotArgs(), lastIncludedTerm: this.term };
  }
}

export const start = startWithLeader(Leads);
