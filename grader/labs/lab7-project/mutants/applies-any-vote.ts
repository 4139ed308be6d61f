import { defineMutant } from '#kit/mutant';
import { MultiPaxos } from '../../../../solutions/lab7-project/replicated-store.ts';
import { startWith } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A follower applies its own vote for a chosen slot, even one from an earlier ballot.',
  killers: ['7c-half-done'],
  rule: 'linearizable',
});

class Mutant extends MultiPaxos {
  protected override isChosen(): boolean {
    return true;
  }
}

export const start = startWith('store', (env, servers) => new Mutant(env, servers));
