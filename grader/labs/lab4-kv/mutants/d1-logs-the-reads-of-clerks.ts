import { defineMutant } from '#kit/mutant';
import type { ClientRequestArgs, ClientRequestReply } from '../../../../labs/lab4-kv/types.ts';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server puts a read into the log if the read has a session.',
  killers: ['4d-reads-write-nothing'],
  rule: 'reads-write-nothing',
});

class Mutant extends ReadIndexServer {
  protected override answerRead(request: ClientRequestArgs): Promise<ClientRequestReply> {
    return request.session ? this.submit<ClientRequestReply>(request) : super.answerRead(request);
  }
}

export const start = startWithReadIndexServer(Mutant);
