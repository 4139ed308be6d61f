import { defineMutant } from '#kit/mutant';
import type { Command, Proposed } from '../../../../labs/lab3-raft/types.ts';
import { lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader returns the index of a command before it appends the command.',
  killers: ['3b-concurrent'],
  rule: 'propose-index',
});

class Mutant extends RaftServer {
  override propose(command: Command): Proposed | undefined {
    if (!this.leadership) return undefined;
    this.env.spawn('append', async () => {
      await this.env.sleep(1);
      super.propose(command);
    });
    return { index: lastIndex(this.log) + 1, term: this.currentTerm };
  }
}

export const start = startWithServer(Mutant);
