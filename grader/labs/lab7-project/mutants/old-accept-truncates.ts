import type { Disk } from '#harness';
import { defineMutant } from '#kit/mutant';
import type { Ballot } from '../../../../solutions/lab7-project/ballots.ts';
import {
  LogAcceptor,
  type AcceptorCells,
} from '../../../../solutions/lab7-project/log-acceptor.ts';
import type { Refusal } from '../../../../solutions/lab7-project/quorum.ts';
import { MultiPaxos } from '../../../../solutions/lab7-project/replicated-store.ts';
import type { Entry } from '../../../../solutions/lab7-project/state-machine.ts';
import { startWith } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'An acceptor truncates its log after the last entry of each Accept, even a stale one.',
  killers: ['7c-late-replies'],
  rule: 'linearizable',
});

class Mutant extends LogAcceptor {
  private readonly cells: Disk<AcceptorCells>;

  constructor(disk: Disk<AcceptorCells>) {
    super(disk);
    this.cells = disk;
  }

  override accept(ballot: Ballot, entries: readonly Entry[]): true | Refusal {
    const [reply, last] = [super.accept(ballot, entries), entries.at(-1)];
    if (reply === true && last) this.cells.save({ end: last.slot + 1 });
    return reply;
  }
}

export const start = startWith(
  'store',
  (env, servers) => new MultiPaxos(env, servers, undefined, new Mutant(env.disk)),
);
