import { defineMutant } from '#kit/mutant';
import type { ClientRequestArgs, ClientRequestReply } from '../../../../labs/lab4-kv/types.ts';
import { ServerWithRaft } from './a3-leader-reads-its-copy.ts';
import { startWithServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A leader checks for session expiry in its local state before it has applied its log.',
  killers: ['4c-late-retry'],
  rule: 'keeps-recent-sessions',
});

class Mutant extends ServerWithRaft {
  protected override async onClientRequest(
    request: ClientRequestArgs,
  ): Promise<ClientRequestReply> {
    if (this.believesToLead) {
      const { reply } = this.kv.answerRequest(this.state, request);
      if (reply.status === 'session-expired') return reply;
    }
    return super.onClientRequest(request);
  }
}

export const start = startWithServer(Mutant);
