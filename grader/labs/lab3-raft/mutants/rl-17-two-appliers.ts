import { defineMutant } from '#kit/mutant';
import { entryAt } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server starts a new task for each commit, and two tasks apply the same entry.',
  killers: ['3b-away'],
  rule: 'apply-order',
});

class Mutant extends RaftServer {
  protected override applyCommitted(): void {
    this.env.spawn('apply', async () => {
      while (this.lastApplied < this.commitIndex) {
        const index = this.lastApplied + 1;
        const entry = entryAt(this.log, index);
        await this.env.sleep(1);
        if (!entry) return;
        this.machine.apply(index, entry.command);
        this.lastApplied = index;
      }
    });
  }
}

export const start = startWithServer(Mutant);
