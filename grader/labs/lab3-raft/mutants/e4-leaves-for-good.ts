import { defineMutant } from '#kit/mutant';
import { startWith } from '../../../../labs/lab3-raft/node.ts';
import { MembershipServer } from '../../../../solutions/lab3-raft/membership.ts';

export const declaration = defineMutant({
  mistake: 'A server that was removed starts no elections, even after it is added back.',
  killers: ['3e-leader-leaves'],
  rule: 'timers-keep-running',
});

class Mutant extends MembershipServer {
  #wasRemoved = false;

  protected override startElection(): void {
    this.#wasRemoved ||= this.hasLeft && this.servers.includes(this.env.id);
    if (this.#wasRemoved) this.resetElectionTimer();
    else super.startElection();
  }
}

export const start = startWith({ createRaft: (...args) => new Mutant(...args).start() });
