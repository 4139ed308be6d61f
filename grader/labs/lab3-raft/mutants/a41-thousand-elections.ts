import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server starts no more elections after it has lost 1,000 in a row.',
  killers: ['3a-long-outage'],
  rule: 'timers-keep-running',
});

class Mutant extends RaftServer {
  #elections = 0;

  protected override startElection(): void {
    this.#elections = this.role === 'candidate' ? this.#elections + 1 : 0;
    if (this.#elections < 1000) super.startElection();
    else this.resetElectionTimer();
  }
}

export const start = startWithServer(Mutant);
