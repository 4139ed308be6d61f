import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import type { Command, Proposed } from '../../../../labs/lab3-raft/types.ts';
import { ChallengeServer } from '../../../../solutions/lab3-raft/challenges.ts';

export const declaration = defineMutant({
  mistake:
    'A server that has transferred leadership still refuses proposals after it is reelected.',
  killers: ['3e-hand-over'],
  rule: 'accepts-proposals',
});

class Mutant extends ChallengeServer {
  #hasHandedOver = false;

  protected override stepDown(): void {
    this.#hasHandedOver ||= this.leadership?.isTransferring ?? false;
    super.stepDown();
  }

  override propose(command: Command): Proposed | undefined {
    return this.#hasHandedOver ? undefined : super.propose(command);
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
