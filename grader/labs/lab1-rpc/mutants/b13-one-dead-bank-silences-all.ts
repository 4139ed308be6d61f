import { defineMutant } from '#kit/mutant';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'While one call goes unanswered, a client sends no requests for its other calls.',
  killers: ['1b-two-banks', '1a-lost-datagrams'],
  rule: 'answers-eventually',
});

class Mutant extends RpcClient {
  protected override send(call: OpenCall): void {
    const others = [...this.open.values()].filter((one) => one !== call);
    if (others.every(({ tries }) => tries <= 3)) super.send(call);
  }
}

export const start = startWithClient(Mutant);
