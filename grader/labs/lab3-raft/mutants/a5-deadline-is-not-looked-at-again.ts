import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A server doesn't recheck its election deadline after sleeping.",
  killers: ['3a-one-heartbeat', '3a-quiet-leader'],
  rule: 'election-timeout',
});

class Mutant extends RaftServer {
  protected override async runElectionTimer(): Promise<void> {
    const { env } = this;
    for (;;) {
      await env.sleep(Math.max(1, this.electionDeadline - env.now()));
      if (this.leadership) this.resetElectionTimer();
      else this.becomeCandidate();
    }
  }
}

export const start = startWithServer(Mutant);
