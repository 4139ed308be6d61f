import { defineMutant } from '#kit/mutant';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A client retries only its oldest pending call, even if the others go to other servers.',
  killers: ['1a-lost-datagrams'],
  rule: 'keeps-trying',
});

class Mutant extends RpcClient {
  protected override send(call: OpenCall): void {
    const [oldest] = this.open.values();
    if (call.tries === 0 || call === oldest) super.send(call);
  }
}

export const start = startWithClient(Mutant);
