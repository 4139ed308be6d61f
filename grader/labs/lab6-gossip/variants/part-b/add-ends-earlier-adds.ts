/** An add supersedes the replica's earlier adds of the same item, as in a dotted set. */
import type { Change } from '../../../../../labs/lab6-gossip/types.ts';
import { Copy, type Write } from '../../../../../solutions/lab6-gossip/merge.ts';
import { startWithCopy } from '../../mutants/shared/start-with.ts';

class Variant extends Copy {
  protected override supersedes(change: Change, old: Write): boolean {
    return super.supersedes(change.kind === 'add' ? { ...change, kind: 'remove' } : change, old);
  }
}

export const start = startWithCopy(Variant);
