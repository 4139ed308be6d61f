import { defineMutant } from '#kit/mutant';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A deposed leader keeps its old election deadline, and immediately starts an election.',
  killers: ['3a-partitions'],
  rule: 'election-timeout',
});

class Mutant extends RaftServer {
  protected override stepDown(): void {
    const deadline = this.electionDeadline;
    super.stepDown();
    this.electionDeadline = deadline;
  }

  protected override async runElectionTimer(): Promise<void> {
    const { env } = this;
    for (;;) {
      await env.sleep(Math.max(1, this.electionDeadline - env.now()));
      if (!this.leadership && env.now() >= this.electionDeadline) this.startElection();
    }
  }
}

export const start = startWithServer(Mutant);
