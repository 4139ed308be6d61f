import { defineMutant } from '#kit/mutant';
import { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';
import { startWithLeader } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader advances `commitIndex` only when the next command is proposed.',
  killers: ['3b-agreement'],
  rule: 'makes-progress',
});

class Leads extends Leadership {
  #proposing = false;

  override replicate(): void {
    this.#proposing = true;
    super.replicate();
    this.#proposing = false;
  }

  protected override advanceCommitIndex(): void {
    if (this.#proposing) super.advanceCommitIndex();
  }
}

export const start = startWithLeader(Leads);
