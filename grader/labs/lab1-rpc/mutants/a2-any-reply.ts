import { defineMutant } from '#kit/mutant';
import { RpcClient } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client accepts any reply as the answer to every pending call.',
  killers: ['1a-crossed-replies', '1a-swarm'],
  rule: 'own-reply',
});

class Mutant extends RpcClient {
  protected override isReplyTo(): boolean {
    return true;
  }
}

export const start = startWithClient(Mutant);
