import { defineMutant } from '#kit/mutant';
import type { ClientRequestArgs, ClientRequestReply } from '../../../../labs/lab4-kv/types.ts';
import { ReadIndexServer } from '../../../../solutions/lab4-kv/reads.ts';
import { startWithReadIndexServer } from './shared/start-with.ts';

export const declaration = defineMutant({
  mistake: 'A server puts a read into the log if another read is in progress.',
  killers: ['4d-reads-write-nothing'],
  rule: 'reads-write-nothing',
});

class Mutant extends ReadIndexServer {
  isReading = false;

  protected override async answerRead(request: ClientRequestArgs): Promise<ClientRequestReply> {
    if (this.isReading) return this.submit<ClientRequestReply>(request);
    this.isReading = true;
    return super.answerRead(request).finally(() => (this.isReading = false));
  }
}

export const start = startWithReadIndexServer(Mutant);
