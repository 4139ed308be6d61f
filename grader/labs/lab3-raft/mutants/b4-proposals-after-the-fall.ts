import { defineMutant } from '#kit/mutant';
import type { Command, Proposed } from '../../../../labs/lab3-raft/types.ts';
import type { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { append, lastIndex } from '../../../../solutions/lab3-raft/log.ts';
import { RaftServer } from '../../../../solutions/lab3-raft/raft.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A deposed leader still accepts proposals.',
  killers: ['3b-rejoin'],
  rule: 'step-down',
});

class Mutant extends RaftServer {
  #led = false;

  protected override becomeLeader(): Leadership {
    this.#led = true;
    return super.becomeLeader();
  }

  override propose(command: Command): Proposed | undefined {
    if (this.leadership || !this.#led) return super.propose(command);
    const term = this.currentTerm;
    this.log = append(this.log, [{ term, command }]);
    this.persist();
    return { index: lastIndex(this.log), term };
  }
}

export const start = startWithServer(Mutant);
