import { defineMutant } from '#kit/mutant';
import type { Command, Proposed } from '../../../../labs/lab3-raft/types.ts';
import { entryAt, lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader does not append a command that is already in its log.',
  killers: ['3b-asked-twice'],
  rule: 'propose-index',
});

class Mutant extends RaftServer {
  override propose(command: Command): Proposed | undefined {
    for (let index = lastIndex(this.log); this.leadership && index > 0; index--) {
      const entry = entryAt(this.log, index);
      if (entry?.command === command) return { index, term: entry.term };
    }
    return super.propose(command);
  }
}

export const start = startWithServer(Mutant);
