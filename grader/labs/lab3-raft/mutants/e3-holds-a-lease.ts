import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import {
  ChallengeServer,
  TransferableLeadership,
} from '../../../../solutions/lab3-raft/challenges.ts';
import type { Leadership } from '../../../../solutions/lab3-raft/leadership.ts';

export const declaration = defineMutant({
  mistake:
    'For 100 ms after a confirmed read, a leader answers reads without contacting its followers.',
  killers: ['3e-read-chase'],
  rule: 'read-is-confirmed',
});

class Leasing extends TransferableLeadership {
  #leaseEnd = 0;

  override async confirmLeadership(): Promise<boolean> {
    const asked = this.server.env.now();
    if (asked < this.#leaseEnd) return true;
    const isConfirmed = await super.confirmLeadership();
    if (isConfirmed) this.#leaseEnd = asked + 100;
    return isConfirmed;
  }
}

class Mutant extends ChallengeServer {
  protected override becomeLeader(): Leadership {
    return super.becomeLeader(new Leasing(this));
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
