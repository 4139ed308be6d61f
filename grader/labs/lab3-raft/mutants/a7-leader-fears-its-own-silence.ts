import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader starts an election when its own election timer expires.',
  killers: ['3a-quiet-leader'],
  rule: 'steady-leader',
});

class Mutant extends RaftServer {
  protected override async runElectionTimer(): Promise<void> {
    const { env } = this;
    for (;;) {
      await env.sleep(Math.max(1, this.electionDeadline - env.now()));
      if (env.now() < this.electionDeadline) continue;
      this.stepDown();
      this.becomeCandidate();
    }
  }
}

export const start = startWithServer(Mutant);
