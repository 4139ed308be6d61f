import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import {
  ChallengeServer,
  TransferableLeadership,
} from '../../../../solutions/lab3-raft/challenges.ts';
import type { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';

export const declaration = defineMutant({
  mistake: 'A read reuses a round of heartbeats that an earlier read started.',
  killers: ['3e-shared-round'],
  rule: 'read-is-fresh',
});

class Sharing extends TransferableLeadership {
  #round: Promise<boolean> | undefined;

  override async confirmLeadership(): Promise<boolean> {
    if (this.#round) return this.#round;
    const isConfirmed = await (this.#round = super.confirmLeadership());
    this.#round = undefined;
    return isConfirmed;
  }
}

class Mutant extends ChallengeServer {
  protected override becomeLeader(): Leadership {
    return super.becomeLeader(new Sharing(this));
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
