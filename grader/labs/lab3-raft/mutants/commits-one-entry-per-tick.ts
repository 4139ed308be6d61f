import { defineMutant } from '#kit/mutant';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader commits at most one entry of its term every 10 ms.',
  killers: ['3b-agreement'],
  rule: 'makes-progress',
});

class Mutant extends Leadership {
  #isWaiting = false;

  protected override advanceCommitIndex(): void {
    const { decisions, log, commitIndex, env } = this.server;
    if (this.#isWaiting || !this.isStillLeading(this.term)) return;
    const last = decisions.majorityIndex(this.matchIndexes());
    let index = commitIndex + 1;
    while (index <= last && !decisions.mayCommit(log, index, this.term)) index++;
    if (index > last) return;
    this.#isWaiting = true;
    this.server.commitTo(index);
    env.spawn('commit the next entry', async () => {
      await env.sleep(10);
      this.#isWaiting = false;
      this.advanceCommitIndex();
    });
  }
}

export const start = startWithLeader(Mutant);
