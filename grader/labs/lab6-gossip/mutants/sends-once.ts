import { defineMutant } from '#kit/mutant';
import { DirectReplica } from './shared/direct-replica.ts';
import { startWithReplica } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A replica sends each write once and never runs anti-entropy.',
  killers: ['6a-lost-messages', '6a-both-sides'],
  rule: 'spreads',
});

class Mutant extends DirectReplica {
  protected override async repair(): Promise<void> {}
}

export const start = startWithReplica(Mutant);
