import { defineMutant } from '#kit/mutant';
import { entriesFrom } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower keeps applying a batch of entries after it has restored a later snapshot.',
  killers: ['3d-in-order'],
  rule: 'apply-order',
});

class Mutant extends RaftServer {
  #isApplying = false;

  protected override applyCommitted(): void {
    if (this.#isApplying) return;
    this.#isApplying = true;
    this.env.spawn('apply', async () => {
      while (this.lastApplied < this.commitIndex) await this.#applyBatch();
      this.#isApplying = false;
    });
  }

  async #applyBatch(): Promise<void> {
    const first = this.lastApplied + 1;
    const batch = entriesFrom(this.log, first, this.commitIndex - this.lastApplied);
    for (const [i, { command }] of batch.entries()) {
      this.lastApplied = Math.max(this.lastApplied, first + i);
      this.machine.apply(first + i, command);
      await this.env.sleep(0.2);
    }
  }
}

export const start = startWithServer(Mutant);
