import { defineMutant } from '#kit/mutant';
import {
  isSameItem,
  startWithoutTombstones,
  TombstoneFreeReplica,
  type Entry,
  type State,
} from './shared/tombstone-free-replica.ts';

export const declaration = defineMutant({
  mistake: 'If both states have an item, a merge keeps its adds without checking the vectors.',
  killers: ['6b-add-wins'],
  rule: 'removed-stays-removed',
});

class Mutant extends TombstoneFreeReplica {
  protected override survives(entry: Entry, other: State): boolean {
    const isShared = other.entries.some(({ change }) => isSameItem(change, entry.change));
    return (entry.change.kind === 'add' && isShared) || super.survives(entry, other);
  }
}

export const start = startWithoutTombstones(Mutant);
