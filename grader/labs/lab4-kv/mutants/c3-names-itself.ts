import { defineMutant } from '#kit/mutant';
import { KvClerk } from '../../../../solutions/lab4-kv/clerk.ts';
import { startWithClerk } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A clerk picks its own client ID instead of registering.',
  killers: ['4c-one-name-each', '4c-forgets-alike', '4c-swarm'],
  rule: 'uses-given-name',
});

class Mutant extends KvClerk {
  protected override async register(): Promise<void> {
    this.clientId = `${this.env.id} ${this.env.random()}`;
    this.sequenceNum = 0;
  }
}

export const start = startWithClerk(Mutant);
