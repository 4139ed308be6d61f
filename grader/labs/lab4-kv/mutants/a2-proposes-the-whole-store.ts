import { defineMutant } from '#kit/mutant';
import type { ClientRequestArgs, ClientRequestReply } from '../../../../labs/lab4-kv/types.ts';
import { KvServer } from '../../../../solutions/lab4-kv/server.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: "Each command includes the leader's entire state from before and after the command.",
  killers: ['4c-forgotten'],
  rule: 'wire-format',
});

class Mutant extends KvServer {
  protected override onClientRequest(request: ClientRequestArgs): Promise<ClientRequestReply> {
    const after = this.kv.answerRequest(this.state, request).state;
    const command = { ...request, before: this.state, after };
    return this.submit(command);
  }
}

export const start = startWithServer(Mutant);
