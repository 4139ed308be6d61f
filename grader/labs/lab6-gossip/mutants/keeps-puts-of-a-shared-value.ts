import { defineMutant } from '#kit/mutant';
import {
  isSameItem,
  startWithoutTombstones,
  TombstoneFreeReplica,
  type Entry,
  type State,
} from './shared/tombstone-free-replica.ts';

export const declaration = defineMutant({
  mistake:
    "If both states have a register's value, a merge keeps its puts without checking the vectors.",
  killers: ['6b-siblings'],
  rule: 'removed-stays-removed',
});

class Mutant extends TombstoneFreeReplica {
  protected override survives(entry: Entry, other: State): boolean {
    const isShared = other.entries.some(({ change }) => isSameItem(change, entry.change));
    return (entry.change.kind === 'put' && isShared) || super.survives(entry, other);
  }
}

export const start = startWithoutTombstones(Mutant);
