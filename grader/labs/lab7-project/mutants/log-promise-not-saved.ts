import { defineMutant } from '#kit/mutant';
import type { Ballot } from '../../../../solutions/lab7-project/ballots.ts';
import { LogAcceptor } from '../../../../solutions/lab7-project/log-acceptor.ts';
import { MultiPaxos } from '../../../../solutions/lab7-project/replicated-store.ts';
import { startWith } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A Multi-Paxos acceptor keeps its promise only in memory.',
  killers: ['7c-short-lives'],
  rule: 'linearizable',
});

class Mutant extends LogAcceptor {
  private unsaved: Ballot = 0;

  override get promised(): Ballot {
    return Math.max(this.unsaved, super.promised);
  }

  protected override promise(ballot: Ballot): void {
    this.unsaved = ballot;
  }
}

export const start = startWith(
  'store',
  (env, servers) => new MultiPaxos(env, servers, undefined, new Mutant(env.disk)),
);
