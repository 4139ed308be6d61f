import { defineMutant } from '#kit/mutant';
import type { Command, Proposed } from '../../../../labs/lab3-raft/types.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server that restarted with a log steps down as soon as it accepts a command.',
  killers: ['3c-lost-tail'],
  rule: 'cluster-recovers',
});

class Mutant extends RaftServer {
  readonly #hasRestarted = this.log.entries.length > 0;

  override propose(command: Command): Proposed | undefined {
    const proposed = super.propose(command);
    if (!proposed || !this.#hasRestarted) return proposed;
    this.stepDown();
    this.electionDeadline += 400; // Let another server start the next election.
    return proposed;
  }
}

export const start = startWithServer(Mutant);
