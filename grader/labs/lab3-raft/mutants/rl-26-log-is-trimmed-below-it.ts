import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    "A server caches its log's start index before applying entries, but `apply` may trim the " +
    'log.',
  killers: ['3d-trim'],
  rule: 'state-machine-safety',
});

class Mutant extends RaftServer {
  protected override applyCommitted(): void {
    const first = this.log.lastIncludedIndex + 1;
    while (this.lastApplied < this.commitIndex) {
      const entry = this.log.entries[this.lastApplied + 1 - first];
      if (!entry) return;
      this.lastApplied += 1;
      this.machine.apply(this.lastApplied, entry.command);
    }
  }
}

export const start = startWithServer(Mutant);
