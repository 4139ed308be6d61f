import { defineMutant } from '#kit/mutant';
import { entryAt } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A server increments `lastApplied` after `apply`, which is too late if `apply` takes a ' +
    'snapshot.',
  killers: ['3d-trim'],
  rule: 'log-is-trimmed',
});

class Mutant extends RaftServer {
  protected override applyCommitted(): void {
    while (this.lastApplied < this.commitIndex) {
      const entry = entryAt(this.log, this.lastApplied + 1);
      if (!entry) return;
      this.machine.apply(this.lastApplied + 1, entry.command);
      this.lastApplied += 1;
    }
  }
}

export const start = startWithServer(Mutant);
