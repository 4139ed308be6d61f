/** Before step A2: a server answers vote requests, but never starts an election. */
import { todo } from '#harness';
import { TermsOfRequestsAlone } from './a3-terms-of-requests-alone.ts';
import { startWithServer } from '../mutants/shared/start-with.ts';

class VotesAlone extends TermsOfRequestsAlone {
  override start(): this {
    this.env.rpc.handle('RequestVote', (args) => this.onRequestVote(args));
    this.env.rpc.handle('AppendEntries', () => todo('A2'));
    return this;
  }

  override status(): never {
    return todo('A2');
  }
}

export const start = startWithServer(VotesAlone);
