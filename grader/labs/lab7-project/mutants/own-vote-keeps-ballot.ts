import { defineMutant } from '#kit/mutant';
import { LogAcceptor, type Vote } from '../../../../solutions/lab7-project/log-acceptor.ts';
import { MultiPaxos } from '../../../../solutions/lab7-project/replicated-store.ts';
import type { Entry } from '../../../../solutions/lab7-project/state-machine.ts';
import { startWith } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A new leader saves its own votes for recovered entries under their old ballots.',
  killers: ['7c-half-done'],
  rule: 'linearizable',
});

export const start = startWith('store', (env, servers) => {
  let recovered: Vote[] = [];

  class Leader extends MultiPaxos {
    protected override recover(
      votes: ReadonlyMap<number, Vote>,
      from: number,
      end: number,
    ): Entry[] {
      recovered = [...votes.values()];
      return super.recover(votes, from, end);
    }
  }

  /** The first Accept after `recover` is the leader's own. */
  class Acceptor extends LogAcceptor {
    override accept(ballot: number, entries: readonly Entry[]): ReturnType<LogAcceptor['accept']> {
      const reply = super.accept(ballot, entries);
      if (reply === true)
        for (const vote of recovered) env.disk.save({ [`vote ${vote.slot}`]: vote });
      recovered = [];
      return reply;
    }
  }

  return new Leader(env, servers, undefined, new Acceptor(env.disk));
});
