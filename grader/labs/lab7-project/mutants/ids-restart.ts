import { defineMutant } from '#kit/mutant';
import { MultiPaxos } from '../../../../solutions/lab7-project/replicated-store.ts';
import { startWith } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server reuses call IDs after a restart.',
  killers: ['7c-short-lives'],
  rule: 'linearizable',
});

class Mutant extends MultiPaxos {
  protected override incrementIncarnation(): number {
    return 1;
  }
}

export const start = startWith('store', (env, servers) => new Mutant(env, servers));
