import { defineMutant } from '#kit/mutant';
import { RpcClient } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'After a restart, a node reuses its earlier client IDs.',
  killers: ['1b-swarm'],
  rule: 'one-id-one-call',
});

let clients = 0;

class Mutant extends RpcClient {
  protected override createClientId(): string {
    return `${this.env.id}-${++clients}`;
  }
}

export const start = startWithClient(Mutant);
