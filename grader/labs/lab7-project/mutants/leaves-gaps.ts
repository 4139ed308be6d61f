import { defineMutant } from '#kit/mutant';
import type { Vote } from '../../../../solutions/lab7-project/log-acceptor.ts';
import { MultiPaxos } from '../../../../solutions/lab7-project/replicated-store.ts';
import type { Entry } from '../../../../solutions/lab7-project/state-machine.ts';
import { startWith } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A new leader doesn't fill slots for which it found no vote.",
  killers: ['7c-open-calls'],
  rule: 'majority-answers',
});

class Mutant extends MultiPaxos {
  protected override recover(votes: ReadonlyMap<number, Vote>, from: number, end: number): Entry[] {
    return super.recover(votes, from, end).filter(({ slot }) => votes.has(slot));
  }
}

export const start = startWith('store', (env, servers) => new Mutant(env, servers));
