import { defineMutant } from '#kit/mutant';
import { RpcClient } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'All clients on a node use the same client ID.',
  killers: ['1a-crossed-replies'],
  rule: 'own-reply',
});

class Mutant extends RpcClient {
  protected override createClientId(): string {
    return `${this.env.id}-client`;
  }
}

export const start = startWithClient(Mutant);
