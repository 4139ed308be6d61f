import { defineMutant } from '#kit/mutant';
import type { ClientRequestArgs, ClientRequestReply } from '../../../../labs/lab4-kv/types.ts';
import { ServerWithRaft } from './a3-leader-reads-its-copy.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "A leader answers a `cas` from its local copy if the expected value doesn't match.",
  killers: ['4a-deposed-reader'],
  rule: 'fresh-answers',
});

class Mutant extends ServerWithRaft {
  protected override async onClientRequest(
    request: ClientRequestArgs,
  ): Promise<ClientRequestReply> {
    const { operation } = request;
    const value = this.peek(operation.key);
    const isInVain = operation.op === 'cas' && operation.expected !== value;
    if (isInVain && this.believesToLead) return { status: 'ok', answer: value };
    return super.onClientRequest(request);
  }
}

export const start = startWithServer(Mutant);
