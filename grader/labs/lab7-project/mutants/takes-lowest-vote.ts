import { defineMutant } from '#kit/mutant';
import type { Vote } from '../../../../solutions/lab7-project/log-acceptor.ts';
import { MultiPaxos } from '../../../../solutions/lab7-project/replicated-store.ts';
import { startWith } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A new leader proposes the vote with the lowest ballot for each slot.',
  killers: ['7c-half-done'],
  rule: 'linearizable',
});

class Mutant extends MultiPaxos {
  protected override keepHighest(votes: readonly Vote[]): Map<number, Vote> {
    return new Map(votes.toSorted((a, b) => b.ballot - a.ballot).map((vote) => [vote.slot, vote]));
  }
}

export const start = startWith('store', (env, servers) => new Mutant(env, servers));
