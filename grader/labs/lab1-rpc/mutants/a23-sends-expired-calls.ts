import { defineMutant } from '#kit/mutant';
import { RpcClient, type OpenCall } from '../../../../solutions/lab1-rpc/client.ts';
import { startWithClient } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake:
    'A client queues all but eight calls per server, and sends a queued call even if it has ended.',
  killers: ['1a-lost-datagrams'],
  rule: 'quiet-after-end',
});

class Mutant extends RpcClient {
  protected override async sendWithRetries(call: OpenCall): Promise<void> {
    const isAhead = ({ to, number }: OpenCall): boolean => to === call.to && number < call.number;
    while ([...this.open.values()].filter(isAhead).length >= 8) await this.env.sleep(10);
    if (!this.isOpen(call)) this.send(call);
    await super.sendWithRetries(call);
  }
}

export const start = startWithClient(Mutant);
